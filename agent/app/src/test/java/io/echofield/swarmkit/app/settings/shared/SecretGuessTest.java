package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import org.junit.jupiter.api.Test;

/** Lines of scripts with and without a written secret. All values are made up. */
class SecretGuessTest {
  @Test
  void writtenSecretsAreFound() {
    String shell =
        """
        export BACKUP_PASSPHRASE='made up'
        PGPASSWORD=made-up psql
        DB_PASS="made-up"
        AWS_SECRET_ACCESS_KEY=made/up
        : "${TOKEN:-made-up}"
        x=$(curl "$URL?access_token=made-up")
        curl -H "Authorization: Bearer made-up" $URL
        curl -H 'X-Api-Key: made-up' $URL
        curl -su me:made-up $URL
        curl -d '{"password":"made-up"}' $URL
        wget --http-password made-up $URL
        git clone https://me:made-up@example.org/a
        mysqldump -u me -pmade-up
        sshpass -p made-up ssh a
        mount -o user=me,password=made-up,ro a b
        password: made-up
        """;
    String python =
        """
        password = "made-up"
        login(token='made-up')
        env["API_KEY"] = "made-up"
        connect("user=me password=made-up")
        """;
    assertThat(shell.lines()).allMatch(line -> hasSecret("sh", line));
    assertThat(python.lines()).allMatch(line -> hasSecret("python3", line));
  }

  @Test
  void valuesFromElsewhereAreNoSecrets() {
    String shell =
        """
        TOKEN="$(cat /etc/token)" PASSWORD=`cat a` SECRET=
        PASSWORD="" TOKEN=''
        TOKEN_FILE=token.txt SECRET=/etc/secret
        has_token=false pass=1 bypass=always
        : "${TOKEN:?is missing}" "${TOKEN:-}"
        curl -u "me:$PW" -H "Authorization: Bearer $T" https://me:${PW}@example.org
        grep '^token=' a | sed 's/token=//'
        echo "Password: " "again"
        printf 'token=%s' "$T"
        psql --no-password station
        restic --password-file secret.txt
        mysql -p"$PW" && mkdir -pv a
        # The token: see the manual
        """;
    String python =
        """
        login = dict(token=value)
        login(password=args.password, token=token)
        token = value
        token = os.environ["TOKEN"]
        url = "a?token=" + token + "&b"
        url = f"a?token={token}"
        if token == "end": pass
        """;
    assertThat(shell.lines()).noneMatch(line -> hasSecret("bash", line));
    assertThat(python.lines()).noneMatch(line -> hasSecret("python3", line));
  }

  private static boolean hasSecret(String interpreter, String line) {
    Faults faults = new Faults();
    SecretGuess.checkScript("a", "#!/usr/bin/env " + interpreter + "\n" + line, faults);
    return !faults.isEmpty();
  }
}
