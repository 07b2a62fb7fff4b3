"""A mail server on this machine: python3 server.py FOLDER MODE [CERTIFICATE KEY]

Prints its port and writes each mail to FOLDER. MODE is plain, starttls or tls. The user is ops@example.org with the
password "right one". It refuses receivers whose names begin with no, and is busy for those that begin with busy. For the user busy it
cannot check passwords now. It confirms a mail to slow after 12 s and one to mute never, takes one to strict only from a client that
gives an address as its name, and relays none to far.
"""
import asyncio
import pathlib
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult

folder, mode, *keys = sys.argv[1:]
context = None
if keys:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*keys)


class Mails:
    count = 0

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("no"):
            return f"550 5.1.1 <{address}>: there is nobody of this name"
        if address.startswith("busy"):
            return "451 4.7.1 Greylisted, try again later"
        if address.startswith("strict") and not session.host_name.startswith("["):
            return "504 5.5.2 Helo command rejected: need fully-qualified hostname"
        if address.startswith("far"):
            return "550-5.7.1 Relay from example.org denied, your\r\n550 5.7.1 address is not on the list"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        Mails.count += 1
        envelope_lines = f"X-Hello: {session.host_name}\nX-Tls: {session.ssl is not None}\nX-To: {envelope.rcpt_tos}\n"
        file = pathlib.Path(folder, f"{Mails.count}.eml")
        file.write_bytes(envelope_lines.encode() + envelope.content)
        if envelope.rcpt_tos[0].startswith("slow"):
            await asyncio.sleep(12)
        if envelope.rcpt_tos[0].startswith("mute"):
            server.transport.abort()
        return "250 2.0.0 Ok: queued as 4711"


def check(server, session, envelope, mechanism, login):
    good = (login.login, login.password) == (b"ops@example.org", b"right one")
    message = "454 4.7.0 Temporary authentication failure" if login.login == b"busy" else None
    return AuthResult(success=good, handled=False, message=message)


def connection():
    return SMTP(
        Mails(),
        hostname="mail.example.org",
        tls_context=context if mode == "starttls" else None,
        authenticator=check,
        auth_require_tls=mode == "starttls",
    )


async def serve():
    server = await asyncio.get_running_loop().create_server(
        connection, "127.0.0.1", 0, ssl=context if mode == "tls" else None
    )
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


asyncio.run(serve())
