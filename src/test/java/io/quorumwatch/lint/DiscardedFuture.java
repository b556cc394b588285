package io.quorumwatch.lint;

import static com.google.errorprone.BugPattern.SeverityLevel.WARNING;
import static com.google.errorprone.matchers.Matchers.instanceMethod;
import static com.google.errorprone.matchers.Matchers.isSubtypeOf;

import com.google.errorprone.BugPattern;
import com.google.errorprone.VisitorState;
import com.google.errorprone.bugpatterns.AbstractReturnValueIgnored;
import com.google.errorprone.bugpatterns.threadsafety.ConstantExpressions;
import com.google.errorprone.matchers.Matcher;
import com.google.errorprone.util.ASTHelpers;
import com.sun.source.tree.ExpressionTree;
import javax.inject.Inject;

/** An Error Prone check for Vert.x futures whose failure would go unnoticed. The stock check covers only the JDK's. */
@BugPattern(
        summary = "Return this Vert.x Future or handle it with onFailure or onComplete. If its failure does not matter,"
                + " assign it to a variable named 'unused'.",
        linkType = BugPattern.LinkType.NONE,
        severity = WARNING)
public final class DiscardedFuture extends AbstractReturnValueIgnored {

    private static final String FUTURE = "io.vertx.core.Future";
    private static final Matcher<ExpressionTree> RETURNS_FUTURE = isSubtypeOf(FUTURE);
    private static final Matcher<ExpressionTree> HANDLES_FAILURE =
            instanceMethod().onDescendantOf(FUTURE).namedAnyOf("onFailure", "onComplete");
    private static final Matcher<ExpressionTree> HANDLES_SUCCESS =
            instanceMethod().onDescendantOf(FUTURE).named("onSuccess");

    /** Required by the service loader. */
    public DiscardedFuture() {
        this(null);
    }

    @Inject
    DiscardedFuture(ConstantExpressions constants) {
        super(constants);
    }

    @Override
    protected Matcher<ExpressionTree> specializedMatcher() {
        return (call, state) -> RETURNS_FUTURE.matches(call, state) && !isHandled(call, state);
    }

    private static boolean isHandled(ExpressionTree call, VisitorState state) {
        return HANDLES_FAILURE.matches(call, state)
                || (HANDLES_SUCCESS.matches(call, state) && isHandled(ASTHelpers.getReceiver(call), state));
    }
}
