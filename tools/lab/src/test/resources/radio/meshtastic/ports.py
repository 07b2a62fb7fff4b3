"""How clients reach a radio: a TCP port, and a pseudo terminal in place of USB."""
import contextlib
import os
import shutil
import socket
import termios
from pathlib import Path

import messages
from radio import Radio
from session import LOG_LINE, Session
from wire import frame

READ_BYTES_MAX = 4_096
LOG_SECONDS = 5


class Port:
    """While a client does not read, the radio's queues fill, as they do behind a real port."""

    def __init__(self, radio: Radio) -> None:
        self.radio, self.loop = radio, radio.loop
        self.session: Session | None = None
        self.unwritten = b""

    def write(self, data: bytes) -> int:
        raise NotImplementedError

    def flush(self) -> None:
        while self.session:
            self.unwritten = self.unwritten or self.session.next_bytes()
            if not self.unwritten:
                return
            try:
                written = self.write(self.unwritten)
            except BlockingIOError:
                return
            self.unwritten = self.unwritten[written:]

    def poll(self) -> None:
        if self.session:
            self.session.end_if_silent()
        self.flush()


class TcpPort(Port):
    """Serves one client; a second one ends the first."""

    def __init__(self, radio: Radio) -> None:
        super().__init__(radio)
        self.client: socket.socket | None = None
        self.number = 0
        self._bind()

    def _bind(self) -> None:
        """A socket that does not listen refuses clients, and keeps the number from other programs."""
        self.server = socket.socket()
        self.server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.server.bind(("127.0.0.1", self.number))
        self.server.setblocking(False)
        self.number = self.server.getsockname()[1]

    def start(self) -> None:
        self.server.listen()
        self.loop.readers[self.server.fileno()] = self._accept

    def stop(self) -> None:
        self._drop()
        self.loop.readers.pop(self.server.fileno(), None)
        self.server.close()
        self._bind()

    def _accept(self) -> None:
        with contextlib.suppress(BlockingIOError, ConnectionError):
            client, _ = self.server.accept()
            self._drop()
            client.setblocking(False)
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.client, self.session = client, Session(self.radio, self._drop)
            self.loop.readers[client.fileno()] = self._read

    def _drop(self) -> None:
        if self.client:
            del self.loop.readers[self.client.fileno()]
            self.client.close()
        self.client, self.session, self.unwritten = None, None, b""

    def _read(self) -> None:
        assert self.client and self.session
        try:
            received = self.client.recv(READ_BYTES_MAX)
        except BlockingIOError:
            return
        except ConnectionError:
            received = b""
        if received:
            self.session.take(received)
        else:
            self._drop()

    def write(self, data: bytes) -> int:
        assert self.client
        try:
            return self.client.send(data)
        except ConnectionError:
            self._drop()
            return 0


class SerialPort(Port):
    """The radio does not notice that its client closes the port: the session continues, and its output is lost."""

    def __init__(self, radio: Radio) -> None:
        super().__init__(radio)
        self.master: int | None = None
        self.terminal, self.link = "", Path(radio.settings.device)

    @property
    def is_open(self) -> bool:
        return self.master in self.loop.readers

    def plug(self) -> None:
        self.master, slave = os.openpty()
        self.terminal, self.link = os.ttyname(slave), Path(self.radio.settings.device)
        os.close(slave)
        os.set_blocking(self.master, False)
        self.set_rights()
        self.link.parent.mkdir(parents=True, exist_ok=True)
        self.link.symlink_to(self.terminal)

    def set_rights(self) -> None:
        if self.master is not None:
            os.chmod(self.terminal, int(str(self.radio.settings.device_mode), 8))
            if self.radio.settings.device_group is not None:
                shutil.chown(self.terminal, group=self.radio.settings.device_group)

    def unplug(self) -> None:
        if self.master is not None:
            if self.link.is_symlink() and os.readlink(self.link) == self.terminal:
                self.link.unlink()
            self.loop.readers.pop(self.master, None)
            os.close(self.master)
        self.master = None

    def start(self) -> None:
        self.session = Session(self.radio, lambda: None)
        self.unwritten = b"" if self.radio.settings.mute else frame(messages.REBOOTED)
        self.flush()
        self._log()

    def stop(self) -> None:
        self.session, self.unwritten = None, b""

    def _log(self) -> None:
        if self.session and not self.session.spoke:
            if not self.unwritten and not self.radio.settings.mute:
                self.unwritten = LOG_LINE
            self.radio.after(LOG_SECONDS, self._log)

    def poll(self) -> None:
        # A terminal without a client is always readable, so select cannot wait for one.
        if self.master is not None and not self.is_open:
            self._read()
        super().poll()

    def _read(self) -> None:
        assert self.master is not None
        try:
            received = os.read(self.master, READ_BYTES_MAX)
        except BlockingIOError:
            received = b""
        except OSError:
            if self.loop.readers.pop(self.master, None):
                self._discard_unread()
            return
        self.loop.readers[self.master] = self._read
        if self.session:
            self.session.take(received)

    def _discard_unread(self) -> None:
        """The driver of a real port does so when the last client closes it."""
        with contextlib.suppress(OSError, termios.error):
            slave = os.open(self.terminal, os.O_RDWR | os.O_NOCTTY)
            termios.tcflush(slave, termios.TCIFLUSH)
            os.close(slave)

    def write(self, data: bytes) -> int:
        return os.write(self.master, data) if self.master is not None and self.is_open else len(data)
