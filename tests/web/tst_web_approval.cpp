// What an approver sees before deciding, and that they never approve past something unseen.
#include "tests/support/deadline.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QJsonObject oneValue{{u"PASSWORD"_s, u"new"_s}};
const QString objection = u"Do not approve: <b>Emil's</b> hotfix is live."_s;
const QString reason = u"The passwords were in a log, OPS-822"_s;
const QString signInNotice = u"Signing in did not submit your decision."_s;

/// Runs before the page's scripts. `poll()` stands in for the 30-second timer, `votes` has the
/// bodies of all decisions, and `holdsVote` pauses the next one until `sendVote()`. All calls wait
/// for the promise `gate`, if there is one.
const QString spy = uR"({
    const [realInterval, realFetch] = [setInterval, fetch];
    Object.assign(window, {votes: [], paths: [], running: 0});
    window.setInterval = (work, time) => time === 30000 ? void (window.poll = work) : realInterval(work, time);
    window.fetch = async (url, options) => {
        paths.push(url.pathname);
        if (window.gate) await window.gate;
        if (window.isOffline) throw new TypeError();
        if (/\/(approve|reject|emergency)$/.test(url.pathname)) {
            votes.push(JSON.parse(options.body));
            if (window.holdsVote) await new Promise((resolve) => window.sendVote = resolve);
            window.holdsVote = false;
        }
        ++running;
        return realFetch(url, options).finally(() => --running);
    };
})"_s;

/// True if the first matches of the selectors follow each other from top to bottom, and none is
/// cut off by the scrolling area `frame`.
QString areInViewInOrder(const QString &frame, const QStringList &selectors)
{
    return uR"(((frame, selectors) => {
        let top = frame.getBoundingClientRect().top;
        return frame.scrollTop === 0 && selectors.every((selector) => {
            const box = frame.querySelector(selector).getBoundingClientRect();
            if (box.height < 10 || box.top < top || box.bottom > frame.getBoundingClientRect().bottom) throw new Error(selector);
            return top = box.bottom;
        });
    })(front.querySelector('%1'), ['%2']))"_s.arg(frame, selectors.join(u"', '"_s));
}

} // namespace

class TestWebApproval : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return *m_fixture->broker; }

    void enterPassword(const QString &name)
    {
        m_person->type(u"Email address"_s, name + u"@example.org"_s);
        m_person->type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
        m_person->pressKey(u"\uE007"_s);
    }

    /// Signs in on a 1366×768 laptop, where the browser's own toolbars take about 90 pixels.
    test::Visitor &visit(const QString &path, const QString &name = u"approver"_s)
    {
        m_person->startAfresh();
        m_person->setScreen(1366, 676);
        m_person->open(m_fixture->directUrl + path);
        m_person->press(u"Sign in with a password"_s);
        enterPassword(name);
        m_person->see(u"Account"_s);
        return *m_person;
    }

    void openDialog(const QString &button)
    {
        m_person->press(button);
        m_person->expect(
            u"front.matches('.settled') && running === 0 && !front.querySelector('[aria-busy=true]')"_s);
    }

    QString change(const QString &ref, const QJsonObject &values = oneValue)
    {
        return m_fixture->submit(u"dora"_s, ref, values, reason);
    }

    void object(const QString &id)
    {
        m_fixture->post(id, u"comments"_s, u"carla"_s, {{u"text"_s, objection}});
    }

    QString statusOf(const QString &id)
    {
        return broker().value("SELECT status FROM access_requests WHERE id = '" + id.toLatin1() +
                              "'");
    }

    void execute(const QString &id)
    {
        m_fixture->post(id, u"approve"_s, u"carla"_s);
        QVERIFY(test::waitUntil([&] { return statusOf(id) == "executed"_L1; }));
    }

    int votesOn(const QString &id)
    {
        return broker().count("approvals WHERE request_id = '" + id.toLatin1() + "'");
    }

    void endBrowserSessions()
    {
        broker().sql("UPDATE sessions SET revoked_at = now() "
                     "WHERE program = 'Chrome' AND revoked_at IS NULL");
    }

    /// Returns the IDs of three requests that can be approved together.
    QStringList submitBatch(const QString &name)
    {
        QStringList refs;
        for (const char16_t letter : {u'a', u'b', u'c'})
            refs.append(u"shop/staging/%1-%2"_s.arg(name, QChar(letter)));
        m_fixture->addSecrets(refs);
        QStringList ids;
        for (const QString &ref : refs)
            ids.append(change(ref));
        return ids;
    }

    /// Adds the warning `other_request_waits` after the page has rechecked the request.
    void confirmWhileAWarningArrives(const QString &button, const QString &ref)
    {
        m_person->expect(u"window.holdsVote = true"_s);
        m_person->press(button);
        m_person->expect(u"window.sendVote"_s);
        m_fixture->submit(u"developer"_s, ref, oneValue);
        m_person->expect(u"!sendVote()"_s);
        m_person->see(u"This request has a new warning."_s);
        m_person->expect(u"all('.remark.bad').length === 1"_s);
    }

    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::Visitor> m_person;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::WebFixture>();
        for (const auto &[login, name, role] :
             {std::tuple("dora", "Dora Novak", "developer"),
              std::tuple("carla", "Carla Mendes", "approver"),
              std::tuple("samira", "Samira Haddad", "approver")}) {
            broker().addUser(QString::fromUtf8(login), {QString::fromUtf8(role)});
            broker().sql("UPDATE users SET display_name = '"_ba + name + "' WHERE email LIKE '" +
                         login + "@%'");
        }
        m_person = std::make_unique<test::Visitor>();
        m_person->browser.command(u"/goog/cdp/execute"_s,
                                  {{u"cmd"_s, u"Page.addScriptToEvaluateOnNewDocument"_s},
                                   {u"params"_s, QJsonObject{{u"source"_s, spy}}}});
    }

    void init()
    {
        broker().sql("UPDATE workflow_definitions SET min_approvers = 1, fresh_login_seconds = 0, "
                     "emergency_role_id = NULL");
        for (const QJsonValue each :
             broker().get(u"/api/v1/requests?status=pending"_s, u"carla"_s).json().toArray())
            m_fixture->post(each[u"id"].toString(), u"reject"_s, u"carla"_s,
                            {{u"reason"_s, u"Done"_s}});
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_fixture.reset();
    }

    void pageAndConfirmationFitALaptopScreen()
    {
        const QString ref = u"shop/prod/database"_s;
        m_fixture->addSecrets({ref});
        const QJsonObject random{{u"generate"_s, QJsonObject{{u"length"_s, 32}}}};
        const QJsonObject keys{{u"PASSWORD"_s, random}, {u"REPLICA_PASSWORD"_s, random}};
        execute(change(ref, {{u"USER"_s, u"shop"_s}}));
        execute(change(ref, keys));
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString id = change(ref, keys);
        m_fixture->post(id, u"approve"_s, u"samira"_s, {{u"comment"_s, u"I have seen the log."_s}});
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.see(u"Dora Novak's reason · dora@example.org"_s);
        person.miss(u"Waiting for an agent to look them up."_s);
        QStringList order{
            u"h1"_s,     u".reason"_s, u".key-table"_s, u".thread .good"_s, u".thread .missing"_s,
            u".effect"_s};
        person.expect(areInViewInOrder(u"#page"_s, order));
        person.expect(u"all('.key-table time').length === 2 && all('.title time').length === 1"_s);
        person.expect(u"all('.thread li').length === 2"_s);
        person.miss(u"Secret last updated"_s);
        person.miss(u"letters and digits"_s);
        person.checkLayout(u"ordinary-request"_s);

        m_fixture->submit(u"developer"_s, ref, oneValue);
        object(id);
        person.see(objection);
        order.insert(2, u".remark.bad"_s);
        order.insert(3, u".comment"_s);
        person.expect(areInViewInOrder(u"#page"_s, order));
        person.expect(u"all('.thread li').length === 2 && !front.querySelector('main b')"_s);
        person.checkLayout(u"request-with-concerns"_s);

        openDialog(u"Approve…"_s);
        for (const QString &text : {u"Dora Novak"_s, u"dora@example.org"_s, reason, objection,
                                    u"Carla Mendes (carla@example.org)"_s})
            person.see(text);
        person.expect(areInViewInOrder(u".fields"_s, {u".reason"_s, u".remark.bad"_s, u".comment"_s,
                                                      u".note"_s, u".key-table"_s, u"textarea"_s}));
        person.checkLayout(u"confirmation"_s);
    }

    void lastUpdateTimeIsShownUnlessKeyTableHasIt()
    {
        const QString ref = u"shop/staging/updated"_s;
        m_fixture->addSecrets({ref});
        execute(m_fixture->submit(u"developer"_s, ref, QJsonObject{{u"URL"_s, u"v"_s}}));
        test::Visitor &person = visit(u"/requests/"_s + change(ref));
        person.expect(
            u"/Secret last updated via Secret Broker (just now|.* ago) by Sven Okafor/.test(front.innerText)"_s);
        person.open(m_fixture->directUrl + u"/requests/"_s + change(ref, {{u"URL"_s, u"w"_s}}));
        person.see(u"Secret last updated via Secret Broker by Sven Okafor."_s);
    }

    void longReasonDoesNotPushWarningOutOfView()
    {
        change(u"shop/prod/db"_s);
        const QString id =
            m_fixture->submit(u"dora"_s, u"shop/prod/db"_s, oneValue, u"routine\n"_s.repeated(80));
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.expect(areInViewInOrder(u"#page"_s, {u".reason"_s, u".remark.bad"_s}));
        openDialog(u"Approve…"_s);
        person.expect(areInViewInOrder(u".fields"_s, {u".reason"_s, u".remark.bad"_s}));
    }

    void newWarningMustBeConfirmedBeforeApprovalIsAccepted_data()
    {
        QTest::addColumn<QString>("opener");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("button");
        QTest::newRow("vote") << u"Approve…"_s << u"Comment"_s << u"Approve"_s;
        QTest::newRow("emergency") << u"Emergency…"_s << u"Reason"_s << u"Approve without votes"_s;
    }

    void newWarningMustBeConfirmedBeforeApprovalIsAccepted()
    {
        QFETCH(const QString, opener);
        QFETCH(const QString, field);
        QFETCH(const QString, button);
        broker().sql("UPDATE workflow_definitions SET emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'approver')");
        const QString id = change(u"shop/staging/db"_s);
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.setScreen(360, 640);
        openDialog(opener);
        person.type(field, u"Agreed by phone"_s);
        confirmWhileAWarningArrives(button, u"shop/staging/db"_s);
        person.expect(areInViewInOrder(u".fields"_s, {u"[role=alert]"_s, u".remark.bad"_s}));
        QCOMPARE(statusOf(id), u"pending"_s);
        person.checkLayout(u"new-warning-"_s + QLatin1StringView(QTest::currentDataTag()));
        person.press(button);
        person.expect(
            u"all('.thread .prose').some((each) => each.innerText === 'Agreed by phone')"_s);
        person.expect(
            u"votes.map((vote) => `[${vote.seen_warnings}]`).join() === '[],[other_request_waits]'"_s);
    }

    void warningFromBackgroundReloadStillNeedsReconfirmation()
    {
        const QString ref = u"shop/staging/reloaded"_s;
        m_fixture->addSecrets({ref});
        const QString id = change(ref);
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.see(u"Approve…"_s);
        person.expect(
            u"running === 0 && "
            u"Boolean(window.gate = new Promise((resolve) => window.openGate = resolve))"_s);
        person.press(u"Approve…"_s);
        person.expect(u"front.matches('.settled')"_s);
        m_fixture->submit(u"developer"_s, ref, oneValue);
        person.expect(u"!openGate()"_s);
        person.expect(u"all('.remark.bad').length === 1"_s);
        person.press(u"Approve"_s);
        person.see(u"This request has a new warning."_s);
        person.expect(u"votes.length === 0"_s);
        person.press(u"Approve"_s);
        person.expect(u"String(votes[0]?.seen_warnings) === 'other_request_waits'"_s);
        QTRY_COMPARE(votesOn(id), 1);
    }

    void newWarningBlocksOnlyAffectedRequestInBatch()
    {
        const QStringList ids = submitBatch(u"warned"_s);
        test::Visitor &person = visit(u"/"_s);
        openDialog(u"Approve 3…"_s);
        confirmWhileAWarningArrives(u"Approve 3 requests"_s, u"shop/staging/warned-a"_s);
        person.see(u"You approved 2 requests."_s);
        QCOMPARE(votesOn(ids[0]), 0);
        person.press(u"shop/staging/warned-a"_s);
        person.press(u"Approve 1 request"_s);
        person.see(u"You approved 3 requests."_s);
        person.expect(u"String(votes[3].seen_warnings) === 'other_request_waits'"_s);
    }

    void onlyInfoLevelWarningsSkipReconfirmation()
    {
        const QJsonValue asksAgain = visit(u"/"_s).browser.evaluate(uR"(
            const seen = {warnings: [], approve_count: 0, approval_effect: 'tomorrow'};
            const warned = (level) => ({...seen, warnings: ['code'], warning_levels: [level], approval_effect: 'later'});
            return import(new URL('confirmation.js', document.querySelector('script[type=module]').src)).then(({changeText}) =>
                [seen, warned('info'), warned('warning'), {...seen, approval_effect: 'now'}].map((now) => Boolean(changeText(seen, now))).join()))"_s);
        QCOMPARE(asksAgain.toString(), u"false,false,true,true"_s);
    }

    void newCommentIsShownBeforeTheApprovalIsSent()
    {
        const QString id = change(u"shop/staging/mailer"_s);
        test::Visitor &person = visit(u"/requests/"_s + id);
        openDialog(u"Approve…"_s);
        object(id);
        person.press(u"Approve"_s);
        person.see(u"This request has a new comment."_s);
        person.see(objection);
        person.expect(u"votes.length === 0"_s);
        person.press(u"Approve"_s);
        person.expect(u"all('.title .tag.good').length === 1"_s);
    }

    void commentExcludesRequestFromBatch()
    {
        const QStringList ids = submitBatch(u"commented"_s);
        test::Visitor &person = visit(u"/"_s);
        person.see(u"wants to change 3 secrets"_s);
        object(ids[0]);
        person.see(u"wants to change 2 secrets"_s);
        person.expect(uR"(all('#inbox .row').some((row) =>
            row.innerText.includes('commented-a') && row.querySelector('.tag')?.innerText.includes('comment')))"_s);
        openDialog(u"Approve all…"_s);
        person.see(reason);
        object(ids[1]);
        person.press(u"Approve 2 requests"_s);
        person.see(u"You approved 1 request."_s);
        person.see(objection);
        person.expect(u"votes.length === 1 && !all('.alike input')[0].checked"_s);
        person.checkLayout(u"batch-with-comment"_s);
        QCOMPARE(votesOn(ids[0]) + votesOn(ids[1]), 0);
    }

    void failedRecheckReportsThatVoteWasNotSent()
    {
        submitBatch(u"offline"_s);
        test::Visitor &person = visit(u"/"_s);
        openDialog(u"Approve 3…"_s);
        person.expect(u"window.isOffline = true"_s);
        person.press(u"Approve 3 requests"_s);
        person.see(u"Your vote was not submitted. You can submit it again."_s);
        person.miss(u"may not have been recorded"_s);
        person.expect(u"votes.length === 0"_s);
    }

    void signingInAgainDoesNotAutoSubmitDecision_data()
    {
        QTest::addColumn<QString>("opener");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("button");
        QTest::addColumn<int>("count");
        QTest::newRow("approve") << u"Approve…"_s << u"Comment"_s << u"Approve"_s << 1;
        QTest::newRow("reject") << u"Reject…"_s << u"Reason"_s << u"Reject"_s << 1;
        QTest::newRow("batch") << u"Approve all…"_s << u"Comment"_s << u"Approve 3 requests"_s << 3;
    }

    void signingInAgainDoesNotAutoSubmitDecision()
    {
        QFETCH(const QString, opener);
        QFETCH(const QString, field);
        QFETCH(const QString, button);
        QFETCH(const int, count);
        const QString tag = QString::fromLatin1(QTest::currentDataTag());
        test::Visitor &person = visit(u"/requests/"_s + submitBatch(tag).front());
        openDialog(opener);
        person.type(field, u"Typed before "_s + tag);
        const int before = broker().count("approvals");
        endBrowserSessions();
        // A reload in the background may already have covered the dialog with the sign-in form.
        person.expect(u"!document.querySelector('dialog.question form').requestSubmit()"_s);
        person.see(u"Sign in again"_s);
        enterPassword(u"approver"_s);
        person.see(signInNotice);
        QCOMPARE(broker().count("approvals"), before);
        person.press(button);
        person.expect(u"front === document.body"_s);
        QCOMPARE(broker().count("approvals WHERE comment = 'Typed before " + tag.toLatin1() + "'"),
                 count);
    }

    void backgroundTabUpdatesRequestCountInTitle()
    {
        test::Visitor &person = visit(u"/requests/"_s + change(u"shop/prod/db"_s));
        person.expect(u"document.title.startsWith('(1) shop/prod/db')"_s);
        const QByteArray sessionEnds = "SELECT string_agg(expires_at::text, ' ' ORDER BY id) "
                                       "FROM sessions WHERE program = 'Chrome'";
        const QString endsBefore = broker().value(sessionEnds);
        // WebDriver can only run scripts in the tab that is in front.
        person.expect(
            uR"(running === 0 && Object.defineProperty(document, 'hidden', {value: true}) &&
            document.dispatchEvent(new Event('visibilitychange')))"_s);
        change(u"shop/prod/other"_s);
        const auto pollUntil = [&](const QString &title) {
            person.expect(u"(poll(), document.title.startsWith('%1'))"_s.arg(title));
        };
        pollUntil(u"(2) shop/prod/db"_s);
        person.expect(u"(paths = [], window.isOffline = true)"_s);
        pollUntil(u"(?) "_s);
        person.expect(u"!(window.isOffline = false)"_s);
        pollUntil(u"(2) "_s);
        person.expect(u"paths.every((path) => path.endsWith('/requests'))"_s);
        QCOMPARE(broker().value(sessionEnds), endsBefore);
        endBrowserSessions();
        pollUntil(u"Sign in again"_s);
    }

    void failedRolloutIsShownAsFailureNotSuccess()
    {
        const QString id = change(u"shop/staging/mailer"_s);
        m_fixture->post(id, u"approve"_s, u"approver"_s);
        // Only the requester gets an event for the rollout.
        test::Visitor &person = visit(u"/requests/"_s + id, u"dora"_s);
        person.expect(
            u"all('.title .tag.good, .note.good, .row[aria-current] .tag.good').length === 3"_s);
        broker().sql(R"(
            WITH endpoint AS (
                INSERT INTO argocd_endpoints (id, name, base_url, token_ciphertext, token_kms_key_id, enabled)
                VALUES (gen_random_uuid(), 'argo', 'https://argo.example.org', '', '', false) RETURNING id)
            INSERT INTO gitops_observations
                (request_id, argocd_endpoint_id, application_name, polling_state, timeout_at, terminal_at)
            SELECT ')" +
                     id.toLatin1() +
                     R"(', id, 'mailer-app', 'failed', now(), now() FROM endpoint;
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('system', 'request.gitops_observation_finished', 'request:)" +
                     id.toLatin1() +
                     R"(', 'failure', gen_random_uuid(),
                    '{"application_name":"mailer-app","polling_state":"failed"}'))");
        const QString failure = broker()
                                    .get(u"/api/v1/requests/"_s + id, u"approver"_s)
                                    .object()["rollout_failure"_L1]
                                    .toString();
        QVERIFY(!failure.isEmpty());
        person.see(failure);
        person.expect(
            u"all('.title .tag.good, .note.good, .row[aria-current] .tag.good').length === 0"_s);
        person.expect(
            u"all('.title .tag.bad, .request > .note.bad[role=status], .row[aria-current] .tag.bad').length === 3"_s);
        visit(u"/requests/"_s + id).see(failure);
        person.checkLayout(u"failed-rollout"_s);
    }

    void correctionShowsChangesAndEarlierComments()
    {
        const QString first = change(u"shop/staging/db"_s);
        m_fixture->post(first, u"comments"_s, u"carla"_s, {{u"text"_s, u"Which key?"_s}});
        object(first);
        const QString project = broker().value("SELECT id FROM projects WHERE name = 'shop'");
        const QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                               {u"project_id"_s, project},
                               {u"environment"_s, u"staging"_s},
                               {u"target_secret_ref"_s, u"shop/staging/db"_s},
                               {u"cluster_name"_s, u"eu-1"_s},
                               {u"justification"_s, reason},
                               {u"corrects_id"_s, first},
                               {u"key_values"_s, QJsonObject{{u"USER"_s, u"v"_s}}}};
        const test::Reply reply =
            broker().post(u"/api/v1/requests"_s, u"dora"_s, QJsonDocument(body).toJson());
        QVERIFY2(reply.status == 201, reply.body.constData());
        test::Visitor &person = visit(u"/requests/"_s + reply.object()["id"_L1].toString());
        const QString showsChanges = u"all('.correction')[0].innerText.includes('PASSWORD')"_s;
        const QString showsEachCommentOnce =
            uR"(front.innerText.split('hotfix is live').length === 2 &&
            /on the previous request.*hotfix is live/s.test(all('.comment')[0].innerText) &&
            all('.earlier-comments')[0].innerText.includes('Which key?'))"_s;
        person.expect(showsChanges);
        person.expect(showsEachCommentOnce);
        person.checkLayout(u"corrected-request"_s);
        openDialog(u"Approve…"_s);
        person.expect(showsChanges);
        person.expect(showsEachCommentOnce);
    }

    /// The approver loses their role, so this test comes last.
    void losingRoleShowsNotFoundOnceAndRemovesActions()
    {
        test::Visitor &person = visit(u"/requests/"_s + change(u"shop/prod/db"_s));
        openDialog(u"Approve…"_s);
        broker().sql("DELETE FROM user_roles WHERE user_id = "
                     "(SELECT id FROM users WHERE email = 'approver@example.org')");
        person.expect(u"!document.querySelector('dialog.question form')?.requestSubmit()"_s);
        person.see(u"Request not found"_s);
        person.miss(u"Approve…"_s);
        person.expect(u"running === 0 && front === document.body && "
                      u"front.innerText.match(/not found/gi).length === 1"_s);
        person.expect(u"!front.innerText.includes('shop/prod/db') && "
                      u"!document.title.includes('shop/prod/db')"_s);
        person.checkLayout(u"role-lost"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebApproval)
#include "tst_web_approval.moc"
