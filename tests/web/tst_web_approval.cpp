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
/// bodies of all decisions, and `changePreview` can edit each preview before the page gets it.
const QString spy = uR"({
    const [realInterval, realFetch] = [setInterval, fetch];
    Object.assign(window, {votes: [], paths: [], running: 0});
    window.setInterval = (work, time) => time === 30000 ? void (window.poll = work) : realInterval(work, time);
    window.fetch = async (url, options) => {
        paths.push(url.pathname);
        if (window.isOffline) throw new TypeError();
        if (url.pathname.endsWith('/decisions')) votes.push(JSON.parse(options.body));
        ++running;
        const reply = await realFetch(url, options).finally(() => --running);
        const isChanged = window.changePreview && url.pathname.endsWith('/decisions/preview');
        return isChanged ? Response.json(changePreview(await reply.json())) : reply;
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

    void failRollout(const QString &id)
    {
        broker().sql(R"(
            WITH endpoint AS (
                INSERT INTO argocd_endpoints (id, name, base_url, token_ciphertext, token_kms_key_id, enabled)
                VALUES (gen_random_uuid(), gen_random_uuid(), 'https://argo.example.org', '', '', false) RETURNING id)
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

    QStringList addSecrets(const QString &name, int count)
    {
        QStringList refs;
        for (int at = 0; at < count; ++at)
            refs.append(u"shop/staging/%1-%2"_s.arg(name, QChar(u'a' + at)));
        m_fixture->addSecrets(refs);
        return refs;
    }

    QStringList submitSimilar(const QString &name, int count = 3)
    {
        QStringList ids;
        for (const QString &ref : addSecrets(name, count))
            ids.append(change(ref));
        return ids;
    }

    /// Adds the warning `other_request_waits` just before the user confirms.
    void confirmWhileAWarningArrives(const QString &button, const QString &ref)
    {
        m_fixture->submit(u"developer"_s, ref, oneValue);
        m_person->press(button);
        m_person->see(u"has a new warning. Nothing was submitted."_s);
        m_person->expect(
            u"all('.remark.bad').length === 1 && all('.remark.bad .tag')[0].innerText === 'New'"_s);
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
             broker()
                 .get(u"/api/v1/requests?status=pending&fold_sets=true"_s, u"carla"_s)
                 .json()
                 .toArray())
            m_fixture->post(each[u"id"].toString(), u"reject"_s, u"carla"_s,
                            {{u"reason"_s, u"Done"_s}});
        // Confirmations show recent rejections.
        broker().sql("UPDATE access_requests SET finished_at = now() - interval '30 days' "
                     "WHERE status = 'rejected'");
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
        person.expect(
            areInViewInOrder(u".fields"_s, {u".comment"_s, u".remark.bad"_s, u".decision-details"_s,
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
        person.expect(
            areInViewInOrder(u".fields"_s, {u".remark.bad"_s, u".decision-details"_s, u".note"_s}));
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
        person.expect(u"votes.length === 2 && votes[0].seen !== votes[1].seen"_s);
    }

    void warningFromBackgroundReloadStillNeedsReconfirmation()
    {
        const QString ref = addSecrets(u"reloaded"_s, 1).front();
        const QString id = change(ref);
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.expect(u"window.changePreview = (preview) => ({...preview, is_refreshing: true})"_s);
        person.press(u"Approve…"_s);
        person.see(u"Approve this request?"_s);
        m_fixture->submit(u"developer"_s, ref, oneValue);
        person.expect(u"all('.remark.bad').length === 1 && !(window.changePreview = undefined)"_s);
        person.press(u"Approve"_s);
        person.see(u"This request has a new warning."_s);
        QCOMPARE(votesOn(id), 0);
        person.press(u"Approve"_s);
        QTRY_COMPARE(votesOn(id), 1);
    }

    void newWarningStaysMarkedAfterABackgroundReload()
    {
        const QString ref = addSecrets(u"marked"_s, 1).front();
        test::Visitor &person = visit(u"/requests/"_s + change(ref));
        openDialog(u"Approve…"_s);
        person.expect(u"(window.previews = 0, window.changePreview = (preview) => "
                      u"({...preview, is_refreshing: ++previews < 3}))"_s);
        confirmWhileAWarningArrives(u"Approve"_s, ref);
        person.expect(u"previews === 3 && !front.querySelector('[aria-busy=true]')"_s);
        person.expect(u"all('.remark.bad .tag.accent').length === 1"_s);
    }

    /// tst_notification_text checks that emails have a link of this form.
    void linkInAnEmailOpensSimilarRequests()
    {
        const QByteArray id = submitSimilar(u"mailed"_s).front().toLatin1();
        const QString query = broker().value(
            "SELECT format('?similar=%s&project=%s&environment=%s', requester_id, project_id, "
            "environment) FROM access_requests WHERE id = '" +
            id + "'");
        visit(u'/' + query).see(u"wants to change 3 secrets in shop/staging."_s);
    }

    void secondTapDoesNotApprovePastANewComment_data()
    {
        QTest::addColumn<QString>("opener");
        QTest::addColumn<bool>("usesEnter");
        QTest::addColumn<int>("delay");
        QTest::newRow("tap") << u"Approve…"_s << false << 150;
        QTest::newRow("enter") << u"Approve…"_s << true << 400;
        QTest::newRow("emergency") << u"Emergency…"_s << false << 400;
        QTest::newRow("similar") << u"Approve all…"_s << true << 150;
        QTest::newRow("set") << u"Approve set…"_s << false << 400;
    }

    void secondTapDoesNotApprovePastANewComment()
    {
        QFETCH(const QString, opener);
        QFETCH(const bool, usesEnter);
        QFETCH(const int, delay);
        broker().sql("UPDATE workflow_definitions SET emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'approver')");
        const QString tag = u"twice-"_s + QLatin1StringView(QTest::currentDataTag());
        const QStringList ids = tag.endsWith(u"set")
                                    ? m_fixture->submitSet(addSecrets(tag, 2), oneValue)
                                    : submitSimilar(tag, 2);
        test::Visitor &person = visit(u"/requests/"_s + ids.front());
        openDialog(opener);
        object(ids.front());
        // The page itself taps, because a step of the test could arrive after the pause. The second
        // tap waits for the comment, since it would have no effect while the first is being sent.
        const QJsonValue votes = person.browser.evaluate(uR"(
            const [usesEnter, delay] = arguments;
            const dialog = document.querySelector('dialog.question');
            const sleep = (time) => new Promise((resolve) => setTimeout(resolve, time));
            const tap = () => usesEnter ? dialog.querySelector('h1').dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'}))
                : dialog.querySelector('.buttons').lastChild.click();
            dialog.querySelector('textarea').value = 'Agreed by phone';
            tap();
            return sleep(delay).then(async () => {
                while (dialog.querySelector('.busy')) await sleep(10);
                tap();
                return votes.length;
            });)"_s,
                                                         {usesEnter, delay});
        QCOMPARE(votes.toInt(), 1);
        person.see(u"has a new comment."_s);
        person.see(objection);
        QCOMPARE(statusOf(ids.front()), u"pending"_s);
        QCOMPARE(votesOn(ids.front()) + votesOn(ids.back()), 0);
    }

    void confirmationShowsEveryCommentIncludingTheRequesters()
    {
        const QString id = change(addSecrets(u"discussed"_s, 1).front());
        object(id);
        m_fixture->post(id, u"comments"_s, u"carla"_s, {{u"text"_s, u"cc Dora"_s}});
        test::Visitor &person = visit(u"/requests/"_s + id);
        openDialog(u"Approve…"_s);
        m_fixture->post(id, u"comments"_s, u"dora"_s, {{u"text"_s, u"Wait, wrong secret!"_s}});
        person.press(u"Approve"_s);
        person.see(u"This request has a new comment."_s);
        person.expect(
            u"all('.comment .user-text').map((each) => each.innerText).join('|') === `%1|cc Dora|Wait, wrong secret!`"_s
                .arg(objection));
        person.expect(u"all('.comment .tag').length === 1 && !front.querySelector('b')"_s);
        QCOMPARE(votesOn(id), 0);
        person.checkLayout(u"one-with-objection"_s);
        person.press(u"Approve"_s);
        person.expect(u"all('.title .tag.good').length === 1"_s);
    }

    void newCommentDeselectsItsRequestAndPageCountsEveryRound()
    {
        const QStringList ids = submitSimilar(u"commented"_s, 6);
        test::Visitor &person = visit(u"/"_s);
        person.see(u"wants to change 6 secrets"_s);
        object(ids[0]);
        person.see(u"wants to change 5 secrets"_s);
        person.expect(uR"(all('#inbox .row').some((row) =>
            row.innerText.includes('commented-a') && row.querySelector('.tag')?.innerText.includes('comment')))"_s);
        openDialog(u"Approve all…"_s);
        person.see(reason);
        object(ids[3]);
        person.press(u"Approve 5 requests"_s);
        person.see(objection);
        person.expect(
            u"/commented-d/.test(all('.items > li')[0].innerText) && !all('.items input')[0].checked"_s);
        person.checkLayout(u"similar-with-objection"_s);
        QCOMPARE(votesOn(ids[1]), 0);
        person.press(u"shop/staging/commented-f"_s);
        person.press(u"Approve 3 requests"_s);
        person.see(u"You approved 3 requests."_s);
        person.see(u"wants to change 1 secret in"_s);
        person.press(u"Approve all…"_s);
        person.press(u"Approve"_s);
        person.see(u"You approved 4 requests."_s);
        person.see(u"Dora Novak requested to change 4 secrets in shop/staging."_s);
        QCOMPARE(votesOn(ids[0]) + votesOn(ids[3]), 0);
    }

    void decisionCanBeSentAgainAfterLosingTheConnection()
    {
        submitSimilar(u"offline"_s);
        test::Visitor &person = visit(u"/"_s);
        openDialog(u"Approve 3…"_s);
        person.expect(u"window.isOffline = true"_s);
        person.press(u"Approve 3 requests"_s);
        person.see(u"The server is not responding."_s);
        person.expect(u"!(window.isOffline = false)"_s);
        person.press(u"Approve 3 requests"_s);
        person.see(u"You approved 3 requests."_s);
        person.expect(u"votes.length === 1"_s);
    }

    void dialogExplainsWhyARequestCanNoLongerBeDecided()
    {
        const QString id = change(addSecrets(u"withdrawn"_s, 1).front());
        test::Visitor &person = visit(u"/requests/"_s + id);
        openDialog(u"Approve…"_s);
        m_fixture->post(id, u"cancel"_s, u"dora"_s);
        person.press(u"Approve"_s);
        person.see(u"This is no longer possible."_s);
        person.expect(u"all('button:disabled').length === 1"_s);
    }

    void signingInAgainDoesNotAutoSubmitDecision_data()
    {
        QTest::addColumn<QString>("opener");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("button");
        QTest::addColumn<int>("count");
        QTest::newRow("approve") << u"Approve…"_s << u"Comment"_s << u"Approve"_s << 1;
        QTest::newRow("reject") << u"Reject…"_s << u"Reason"_s << u"Reject"_s << 1;
        QTest::newRow("similar") << u"Approve all…"_s << u"Comment"_s << u"Approve 3 requests"_s
                                 << 3;
    }

    void signingInAgainDoesNotAutoSubmitDecision()
    {
        QFETCH(const QString, opener);
        QFETCH(const QString, field);
        QFETCH(const QString, button);
        QFETCH(const int, count);
        const QString tag = QString::fromLatin1(QTest::currentDataTag());
        test::Visitor &person = visit(u"/requests/"_s + submitSimilar(tag).front());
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
        failRollout(id);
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

    void failedRolloutComesFirstOnItsSetsPage()
    {
        const QStringList ids = m_fixture->submitSet(addSecrets(u"rolled"_s, 2), oneValue);
        for (const QString &id : ids)
            m_fixture->post(id, u"approve"_s, u"carla"_s);
        for (const QString &id : ids)
            QVERIFY(test::waitUntil([&] { return statusOf(id) == "executed"_L1; }));
        failRollout(ids.back());
        test::Visitor &person = visit(u"/requests/"_s + ids.front());
        person.expect(u"all('.members li:first-child .fault')[0].innerText.includes('Argo CD')"_s);
        person.expect(
            u"all('.members .fault').length === 1 && all('.whole-set > .note.bad').length === 1"_s);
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
        person.expect(u"/Correction.*PASSWORD/s.test(all('.decision-details')[0].innerText)"_s);
        person.expect(u"all('.comment').length === 2"_s);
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
