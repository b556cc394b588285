package io.quorumwatch.watcher.member;

import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.MemberRule;

/** A rule for every member that the agent scrapes. It leaves out those that are known only from their logs. */
interface ScrapedMemberRule extends MemberRule {

    @Override
    default boolean covers(MemberView member) {
        return member.hasPage();
    }
}
