package io.quorumwatch.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {

    @TempDir
    Path directory;

    @Test
    void aProfileAddsReplacesAndRemovesQuestions() throws IOException {
        assertThat(
                        load(
                                "own: {ask: 'Fast?', conditions: fsync-slow}, leader: off, service: {ask: 'Does the {term:cluster} work?', proof: service}"))
                .extracting(Question::ask)
                .containsExactly(
                        "Does the cluster work?", "Are all members healthy?", "Does replication keep up?", "Fast?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            q: {ask: A}                                          | nothing would prove a yes
            q: {proof: service}                                  | questions.q.ask
            q: {ask: A, conditions: [fsync-slo]}                 | fsync-slow
            q: {ask: A, proof: service, figures: ['{lagg}']}     | unknown value
            q: {ask: A, proof: service, figures: ['{who:lag}']}  | unknown value
            q: {ask: A, proof: service, figures: ['{ms:lag}']}   | unknown format
            q: {ask: A, proof: service, figures: [{lag}]}        | quote it
            q: {ask: A, proof: service, at-least: {leader: 1}}   | unknown value
            q: {ask: A, proof: service, at-least: {bonds: some}} | unknown value
            members: {ask: A, proof: members, given: leader}     | unknown preceding question
            service: off                                         | another question is given this one
            other: off                                           | unknown question
            Q: {ask: A, proof: service}                          | invalid name
            """)
    void rejectsAMistakeWithItsPlace(String questions, String error) {
        assertThatThrownBy(() -> load(questions)).hasMessageContainingAll("mine.yaml:2", error);
    }

    private List<Question> load(String questions) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), "extends: etcd\nquestions: {" + questions + "}\n");
        Path config = Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                "profile-files: [mine.yaml]\nclusters: [{name: kv, profile: mine, members: ['127.0.0.1:1']}]");
        return Question.of(
                Profiles.load().profile(TestClusters.load(config).get(0)).catalogue());
    }
}
