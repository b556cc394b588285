package io.quorumwatch.cli.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTemplateTest {

    @Test
    void quotesGroupWordsAndNamesAreFilledInAfterwards() {
        CommandTemplate command =
                CommandTemplate.parse("--handover", " ssh root@{host}  'a | {member}' -x=\"it's\" ''");

        assertThat(command.fill("2001:db8::1", "pg-1"))
                .containsExactly("ssh", "root@2001:db8::1", "a | pg-1", "-x=it's", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a 'b", "a | b", "a; b", "a >b", "a $HOME", "a\\ b"})
    void whatOnlyAShellUnderstandsIsRefused(String text) {
        assertThatThrownBy(() -> CommandTemplate.parse("--boot-id", text)).hasMessageStartingWith("--boot-id: ");
    }

    @Test
    void onlyANameThatIsUsedMustBeUsable() {
        CommandTemplate command = new CommandTemplate(List.of("restart", "{member}"));

        assertThat(command.fill(null, "m1")).containsExactly("restart", "m1");
        assertThatThrownBy(() -> command.fill("db-1", "-m1")).hasMessageContaining("an option");
    }
}
