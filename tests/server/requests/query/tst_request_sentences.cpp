// The sentences about a request that all clients show.
#include "server/requests/query/request_sentences.h"
#include "server/requests/query/thread_rules.h"
#include "shared/api/request_text.h"
#include "shared/model/audit_action.h"
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using Request = api::AccessRequest;
using Status = api::RequestStatus;

namespace {

const QUuid dora(u"3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s);
const core::Timestamp noon = core::Timestamp::fromSeconds(1'799'496'000);
const core::Timestamp evening = noon.plusSeconds(32'400);
const QString eveningText = u"{time:2027-01-09T21:00:00Z}"_s;

/// Adds a row for Dora's patch of two keys, which needs two approvals, after `change`.
template <typename Change>
void row(const char *name, Status status, const Change &change, const QString &text,
         bool isOwn = false)
{
    Request request{.requesterId = dora,
                    .requesterName = u"Dora"_s,
                    .status = status,
                    .targetKeys = {u"A"_s, u"B"_s},
                    .requiredApprovals = 2};
    change(request);
    QTest::newRow(name) << request << isOwn << text;
}

void addColumns()
{
    QTest::addColumn<Request>("request");
    QTest::addColumn<bool>("isOwn");
    QTest::addColumn<QString>("text");
}

void unchanged(Request &)
{}

void asRead(Request &request)
{
    request.type = api::RequestType::Read;
}

auto warning(const QString &code)
{
    return [code](Request &request) { request.warnings.append(code); };
}

void addFinalApprovalRows()
{
    const auto add = [](const char *name, const auto &change, const QString &effect) {
        const auto asFinal = [&](Request &r) {
            r.approveCount = 1;
            change(r);
        };
        row(name, Status::Pending, asFinal, u"If you approve, "_s + effect);
    };
    add("write", unchanged, u"2 values will be written immediately."_s);
    add("read", asRead, u"2 values will be read for Dora immediately."_s);
    add(
        "write and remove", [](Request &r) { r.removedKeys = {u"A"_s}; },
        u"1 value will be written and 1 key will be removed immediately."_s);
    add(
        "remove", [](Request &r) { r.removedKeys = r.targetKeys; },
        u"2 keys will be removed immediately."_s);
    add(
        "undo", [](Request &r) { r.undoesId = dora; },
        u"a change to 2 keys will be undone immediately."_s);
    add(
        "restore",
        [](Request &r) {
            r.undoesId = dora;
            r.restoresSecret = true;
        },
        u"the secret will be restored immediately."_s);
    add("requester disabled", warning(u"requester_disabled"_s),
        u"2 values will be written, but not until the requester's account is re-enabled."_s);
    add("unknown store", warning(u"no_agent_for_store"_s),
        u"2 values will be written, but not until an agent serves this store."_s);
    add("agent too old", warning(u"no_generating_agent"_s),
        u"2 values will be written as soon as an agent that supports this request comes online."_s);
    add("no agent", warning(u"no_live_agent"_s),
        u"2 values will be written as soon as an agent comes online."_s);
}

void addPendingRows()
{
    const Status status = Status::Pending;
    row("no vote", status, unchanged, u"2 approvals are needed."_s);
    row(
        "one vote", status, [](Request &r) { r.approveCount = 1; },
        u"1 more approval is needed."_s);
    row(
        "all votes", status, [](Request &r) { r.approveCount = 2; },
        u"All required approvals have been received."_s);
    row(
        "groups", status, [](Request &r) { r.quorum = {.waitsFor = u"“security”"_s}; },
        u"2 approvals are needed from “security”."_s);
    row(
        "for a voter", status, [](Request &r) { r.mayDecide = true; },
        u"2 approvals are needed. After that, 2 values will be written."_s);
    row(
        "in an emergency", status,
        [](Request &r) {
            asRead(r);
            r.accessSeconds = 3600;
            r.mayUseEmergency = true;
        },
        u"2 approvals are needed. After that, 2 values will be read for Dora."_s);
    row(
        "not before", status, [](Request &r) { r.notBefore = evening; },
        u"2 approvals are needed. Nothing will be written before %1."_s.arg(eveningText));
    row(
        "a value is missing", status, [](Request &r) { r.askedValues = {{.keyName = u"A"_s}}; },
        u"Waiting for a value from someone with a link."_s);
}

void addApprovedRows()
{
    const Status status = Status::Approved;
    row(
        "write", status, [](Request &r) { r.environment = u"prod"_s; },
        u"2 values are being written."_s);
    row(
        "remove", status,
        [](Request &r) {
            r.environment = u"prod"_s;
            r.removedKeys = QStringList{u"A"_s};
        },
        u"1 value is being written and 1 key is being removed."_s);
    row("read", status, asRead, u"2 values are being read for Dora."_s);
    row(
        "own read of all", status,
        [](Request &r) {
            asRead(r);
            r.targetKeys.clear();
        },
        u"All values are being read for you."_s, true);
    row(
        "later", status, [](Request &r) { r.notBefore = evening; },
        u"2 values will be written on %1."_s.arg(eveningText));
    row(
        "the time has come", status, [](Request &r) { r.notBefore = noon; },
        u"2 values are being written."_s);
    row("disabled", status, warning(u"requester_disabled"_s),
        u"This request is on hold until the requester's account is re-enabled."_s);
    row("unknown store", status, warning(u"no_agent_for_store"_s),
        u"This request is on hold until an agent serves its store."_s);
    row(
        "own request for a misspelt store", status,
        [](Request &r) {
            r.warnings.append(u"no_agent_for_store"_s);
            r.clusterName = u"ue"_s;
            // Nobody has entered a value.
            r.removedKeys = {r.targetKeys.first()};
            r.generatedValues = {{r.targetKeys.last(), QJsonObject()}};
        },
        u"This request is on hold until an agent serves its store. If the name “ue” is wrong, "
        u"correct the request and specify the store."_s,
        true);
    row("queued", status, warning(u"earlier_change_waits"_s),
        u"2 values will be written once the earlier change has finished."_s);
    for (const char *code : {"no_generating_agent", "no_removing_agent", "no_undoing_agent"})
        row(code, status, warning(QString::fromLatin1(code)),
            u"No online agent can handle this yet. 2 values will be written once an agent that "
            u"supports this request comes online."_s);
    row("offline", status, warning(u"no_live_agent"_s),
        u"No agent is online. 2 values will be written once an agent connects."_s);
    row(
        "store in trouble", status, [](Request &r) { r.note = u"Vault is sealed."_s; },
        u"2 values will be written once the secret store is working again."_s);
}

void addExecutedRows()
{
    const Status status = Status::Executed;
    const auto ready = [](Request &r) {
        asRead(r);
        r.valuesExpireAt = evening;
    };
    const QString read = u"An agent read 2 values. "_s;
    row("written", status, unchanged, u"An agent wrote 2 values."_s);
    row(
        "undone", status, [](Request &r) { r.undoesId = dora; },
        u"An agent undid a change to 2 keys."_s);
    row("ready", status, ready,
        read + u"Dora can reveal each value once, until %1."_s.arg(eveningText));
    row("own values", status, ready,
        read + u"You can reveal each value once, until %1."_s.arg(eveningText), true);
    const auto timed = [&](Request &r) {
        ready(r);
        r.accessSeconds = 3600;
    };
    row("timed", status, timed,
        read + u"Dora can reveal the values until %1. The first reveal starts access for 1 hour."_s
                   .arg(eveningText));
    row(
        "timed and started", status,
        [&](Request &r) {
            timed(r);
            r.accessIsRunning = true;
        },
        read +
            u"Dora can reveal the values until %1, and read them again as long as access lasts."_s
                .arg(eveningText));
    row(
        "absent key", status,
        [](Request &r) {
            asRead(r);
            r.keyChanges = {.keys = {{.keyName = u"B"_s, .state = api::KeyState::Absent}},
                            .isResult = true};
        },
        u"An agent read 1 of 2 values. The key “B” does not exist. There are no values left to reveal."_s);
    row("revealed", status, asRead, read + u"There are no values left to reveal."_s);
    row(
        "access", status,
        [](Request &r) {
            asRead(r);
            r.accessIsRunning = true;
        },
        read + u"Until access ends, the values can be revealed again without another approval."_s);
}

void addEndedRows()
{
    const auto unknown = [](Request &r) {
        r.jobId = dora;
        r.outcome = u"unknown"_s;
        r.failureReason = u"Timeout."_s;
    };
    row(
        "rejected", Status::Rejected,
        [](Request &r) {
            r.approvals = {{.approverName = u"Ben"_s},
                           {.approverName = u"Abe"_s,
                            .approverEmail = u"abe@example.org"_s,
                            .decision = api::Decision::Reject}};
            r.rejectReason = u"wrong cluster"_s;
        },
        u"Rejected by Abe (abe@example.org). Reason: wrong cluster"_s);
    row(
        "rejected without a vote", Status::Rejected,
        [](Request &r) { r.rejectReason = u"Access was ended."_s; },
        u"Rejected. Reason: Access was ended."_s);
    row("withdrawn", Status::Cancelled, unchanged, u"Withdrawn by Dora."_s);
    row(
        "corrected", Status::Cancelled, [](Request &r) { r.correctedById = dora; },
        u"Dora replaced this request with a corrected one."_s);
    row(
        "failed", Status::Failed, [](Request &r) { r.failureReason = u"No access."_s; },
        u"Failed: No access."_s);
    row("failed, unknown", Status::Failed, unknown,
        u"Failed. The agent could not confirm the change: Timeout."_s);
    row("undecided", Status::Expired, unchanged, u"Expired before a decision was made."_s);
    row(
        "no value came", Status::Expired, [](Request &r) { r.askedValues = {{.keyName = u"A"_s}}; },
        u"Expired while waiting for a value from someone with a link."_s);
    row(
        "no agent came", Status::Expired, [](Request &r) { r.jobId = dora; },
        u"Expired. The request was approved, but no agent ran it in time."_s);
    row(
        "expired, unknown", Status::Expired,
        [](Request &r) {
            r.jobId = dora;
            r.outcome = u"unknown"_s;
        },
        u"Expired. An agent fetched the values but did not report a result."_s);
    row(
        "expired by a restore", Status::Expired,
        [](Request &r) { r.failureReason = u"The database was restored."_s; },
        u"Expired. The database was restored."_s);
}

} // namespace

class TestRequestSentences : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void progressTextDescribesEachState_data()
    {
        addColumns();
        addPendingRows();
        addApprovedRows();
        addExecutedRows();
        addEndedRows();
    }

    void progressTextDescribesEachState()
    {
        QFETCH(Request, request);
        QFETCH(const bool, isOwn);
        domain::addSentences(request, isOwn ? dora : QUuid(), noon);
        QTEST(request.progressText, "text");
        QCOMPARE(request.approvalEffect.isEmpty(), !request.mayDecide);
    }

    void approvalEffectDescribesResultOfApproving_data()
    {
        addColumns();
        const Status status = Status::Pending;
        addFinalApprovalRows();
        row("first", status, unchanged,
            u"One more approval is needed after yours (1 of 2). Nothing will be written until then."_s);
        row(
            "last", status,
            [](Request &r) {
                r.approveCount = 1;
                r.notBefore = evening;
            },
            u"If you approve, 2 values will be written on %1."_s.arg(eveningText));
        row(
            "access", status,
            [](Request &r) {
                asRead(r);
                r.accessSeconds = 14'400;
            },
            u"One more approval is needed after yours (1 of 2). Nothing will be read until then."_s);
        row(
            "own group is complete", status,
            [](Request &r) {
                r.approveCount = 1;
                r.quorum = {.groups = {{.includesCaller = true}, {.isOpen = true}},
                            .missing = 1,
                            .waitsFor = u"“security”"_s};
            },
            u"Your role has enough approvals. 1 more approval is needed from “security”."_s);
    }

    void approvalEffectDescribesResultOfApproving()
    {
        QFETCH(Request, request);
        request.mayDecide = true;
        domain::addSentences(request, {}, noon);
        QTEST(request.approvalEffect, "text");
    }

    void placeholdersInUserTextAreNotExpanded_data()
    {
        addColumns();
        const QString text = u"%2 {"_s + eveningText;
        const auto asked = [text](Request &r) { r.askedValues = {{.userId = dora, .name = text}}; };
        row(
            "requester", Status::Cancelled, [&](Request &r) { r.requesterName = text; }, text);
        row(
            "role", Status::Pending, [&](Request &r) { r.quorum = {.waitsFor = text}; }, text);
        row("colleague", Status::Pending, asked, text);
        row("late colleague", Status::Expired, asked, text);
        row(
            "voter", Status::Rejected,
            [&](Request &r) {
                r.approvals = {{.approverName = text, .decision = api::Decision::Reject}};
            },
            text);
        row(
            "reason", Status::Rejected, [&](Request &r) { r.rejectReason = text; }, text);
        row(
            "failure", Status::Failed, [&](Request &r) { r.failureReason = text; }, text);
    }

    void placeholdersInUserTextAreNotExpanded()
    {
        QFETCH(Request, request);
        QFETCH(const QString, text);
        domain::addSentences(request, {}, noon);
        const QString shown = api::withLocalTimes(request.progressText);
        QVERIFY2(shown.contains(text), qPrintable(shown));
    }

    void quorumWarningUsesGroupSpecificText()
    {
        Request request{.quorum = api::Quorum{.warning = u"Nobody has “{{”."_s}};
        domain::addWarning(request, u"quorum_unreachable"_s);
        QCOMPARE(api::warningLines(request), QStringList{u"Nobody has “{{”."_s});
    }

    void singleRequestResponsesHaveProgressTextButListsDoNot()
    {
        test::JobFixture fixture;
        fixture.setWorkflow("min_approvers = 20");
        const auto made =
            fixture.submission.submit(fixture.as(fixture.dora), test::JobFixture::aPatch());
        QCOMPARE(made->progressText, u"20 approvals are needed."_s);
        QCOMPARE(made->warningTexts.value(made->warnings.indexOf(u"quorum_unreachable"_s)),
                 u"There are not enough eligible approvers left to approve this request."_s);
        const auto abe = fixture.as(fixture.abe);
        QVERIFY(fixture.query.get(abe, made->id)
                    ->approvalEffect.startsWith(
                        u"19 more approvals are needed after yours (1 of 20)."_s));
        // A list has no warnings, so its sentences could be wrong.
        QCOMPARE(fixture.query.list(abe, {}, {})->items.at(0).progressText, QString());
        QCOMPARE(fixture.decision.approve(abe, made->id, {})->progressText,
                 u"19 more approvals are needed."_s);
    }

    void everyFailedAuditActionHasThreadText()
    {
        for (const model::AuditAction &each : model::auditActions()) {
            const api::AuditEvent event{.action = each.action.toString(),
                                        .status = api::AuditStatus::Failure};
            QVERIFY2(!domain::threadOf({event}, {}, {}).front().text.isEmpty(),
                     qPrintable(event.action));
        }
    }
};

QTEST_GUILESS_MAIN(TestRequestSentences)
#include "tst_request_sentences.moc"
