// The everyday jobs in the browser, with the keys, taps and pixels that they take.
#include "shared/api/provider_types.h"
#include "tests/support/broker/database_user.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/web/company.h"
#include "tests/web/played_store.h"
#include "tests/web/visitor.h"

#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QString enterKey = u"\uE007"_s;
const QString shiftKey = u"\uE008"_s;
const QString controlKey = u"\uE009"_s;
const QString downKey = u"\uE015"_s;
const QJsonObject oneValue{{u"PASSWORD"_s, u"new"_s}};
const QString takesKeys =
    u"front.matches('.settled') && !front.querySelector('[aria-busy=true]')"_s;

} // namespace

class TestWebInbox : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return *m_fixture->broker; }

    /// Signs in on a phone, or on a laptop.
    test::Visitor &visit(const QString &name, const QString &path, bool isWide = false)
    {
        test::Visitor &person = *m_person;
        person.startAfresh();
        person.setScreen(isWide ? 1366 : 390, isWide ? 768 : 844);
        person.open(m_fixture->directUrl + path);
        person.press(u"Sign in with a password"_s);
        person.type(u"Email address"_s, name + u"@example.org"_s);
        person.type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
        person.pressKey(enterKey);
        person.see(u"Account"_s);
        person.inputs = 0;
        return person;
    }

    QString change(const QString &ref, const QString &why = u"OPS-812: quarterly rotation"_s)
    {
        return m_fixture->submit(u"developer"_s, ref, oneValue, why);
    }

    void submitSimilar(const QString &prefix, int count)
    {
        QStringList refs;
        for (int number = 0; number < count; ++number)
            refs.append(prefix + QString::number(number));
        m_fixture->addSecrets(refs);
        for (const QString &ref : refs)
            change(ref);
    }

    /// Checks the layout on one more screen, which has the right size for the manual's picture.
    void checkWithScreen(const QString &name, QSize screen)
    {
        m_person->screens.prepend(screen);
        m_person->checkLayout(name);
        m_person->screens.removeFirst();
    }

    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::Visitor> m_person;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::WebFixture>();
        m_person = std::make_unique<test::Visitor>();
        m_person->screens = {{1920, 1080}, {1366, 768}, {390, 844}};
    }

    void init()
    {
        broker().sql(
            "UPDATE workflow_definitions SET min_approvers = 1, fresh_login_seconds = 0, "
            "emergency_role_id = NULL, notification_channels = '[]', justification_hint = ''");
        for (const QJsonValue each :
             broker().get(u"/api/v1/requests?status=pending"_s, u"developer"_s).json().toArray()) {
            const QString path = u"/api/v1/requests/%1/cancel"_s.arg(each[u"id"].toString());
            QCOMPARE(broker().post(path, u"developer"_s).status, 200);
        }
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_fixture.reset();
    }

    void approvalTakesTwoKeystrokes()
    {
        const QString first = change(u"shop/prod/db"_s);
        const QString second = change(u"shop/prod/other"_s);
        test::Visitor &person = visit(u"approver"_s, u"/"_s, true);
        person.see(u"Sven Okafor wants to change 1 key in shop/prod/db"_s);
        person.pressKey(u"a"_s);
        person.expect(takesKeys);
        person.pressKey(enterKey);
        person.see(u"An agent wrote 1 value."_s);
        QCOMPARE(person.inputs, 2);
        QCOMPARE(broker().statusOf(first), u"executed"_s);

        // The result stays, and the next row has taken the place of the first.
        person.see(u"Waiting 1"_s);
        person.see(u"Marta Lindqvist (approver@example.org) approved."_s);
        person.pressKey(u"j"_s);
        person.see(u"wants to change 1 key in shop/prod/other"_s);
        person.pressKey(u"r"_s);
        person.expect(
            u"document.activeElement.name === 'reason' && !document.activeElement.value"_s);
        person.type(u"Reason"_s, u"wrong secret"_s);
        person.pressKey(controlKey + enterKey);
        person.see(u"Reason: wrong secret"_s);
        QCOMPARE(broker().statusOf(second), u"rejected"_s);
    }

    void shortcutsAreListedAndCanBeDisabled()
    {
        const QString id = change(u"shop/prod/db"_s);
        test::Visitor &person = visit(u"approver"_s, u"/requests/"_s + id, true);
        person.see(u"Approve…"_s);
        // An Enter that follows at once is no answer to what the dialog says.
        person.expect(uR"((all('[aria-keyshortcuts=A]')[0].click(),
            document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', bubbles: true})),
            !document.querySelector('dialog .busy')))"_s);
        person.press(u"Cancel"_s);
        QCOMPARE(broker().statusOf(id), u"pending"_s);
        for (const bool isOn : {false, true}) {
            if (isOn)
                person.press(u"Keyboard shortcuts"_s);
            else
                person.pressKey(u"?"_s);
            person.see(u"Approve or reject a set or all similar requests"_s);
            person.checkLayout(u"shortcuts"_s);
            person.press(u"Enable single-key shortcuts in this browser"_s);
            person.press(u"Close"_s);
            person.pressKey(u"s"_s);
            person.expect(u"location.pathname.startsWith('/secrets/') === %1"_s.arg(
                isOn ? u"true"_s : u"false"_s));
        }
        person.pressKey(u"1"_s);
        person.see(u"wants to change"_s);
    }

    void tenSimilarRequestsShareRowAndAreApprovedInTwoTaps()
    {
        submitSimilar(u"shop/staging/ten-"_s, 10);
        const QString read = m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, QJsonArray());
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.see(u"Sven Okafor · change 10 secrets shop/staging"_s);
        person.see(u"1 to review individually"_s);
        // Somebody waits for the read, so it comes first although it is newer.
        person.expect(
            u"all('.row').length === 2 && all('.row')[0].innerText.includes('read all keys')"_s);
        person.expect(u"all('.tag.bad').length === 0"_s);
        person.press(u"Approve 10…"_s);
        person.see(u"Approve 10 requests"_s);
        person.expect(u"!front.querySelector('[aria-busy=true]')"_s);
        person.expect(u"front.innerText.split('quarterly rotation').length === 2"_s);
        person.expect(u"front.innerText.split(/\\s+/).length < 120"_s);
        person.press(u"Approve 10 requests"_s);
        person.see(u"You approved 10 requests."_s);
        QCOMPARE(person.inputs, 2);
        person.expect(u"all('.row .tag.good').length === 10"_s);
        person.see(u"requested to change 10 secrets in shop/staging."_s);
        person.checkLayout(u"set-decided"_s);
        QCOMPARE(broker().statusOf(read), u"pending"_s);
        // Going back to the page opens no dialog.
        person.press(u"Next request"_s);
        person.see(u"wants to read all keys"_s);
        person.browser.evaluate(u"history.back()"_s);
        person.see(u"No similar requests are waiting"_s);
    }

    void competingRequestIsShownAsRedWarningWithLink()
    {
        const QString first = change(u"shop/staging/mailer"_s);
        test::Visitor &person =
            visit(u"approver"_s, u"/requests/"_s + change(u"shop/staging/mailer"_s));
        person.expect(u"all('.remark.bad')[0].innerText === 'Another open request also changes the "
                      u"same key.'"_s);
        person.press(u"Show the other request"_s);
        person.expect(u"location.pathname.endsWith('%1')"_s.arg(first));
    }

    void similarRequestsAreApprovedInThreeKeystrokes()
    {
        m_fixture->submit(u"developer"_s, u"shop/prod/db"_s, QJsonArray());
        submitSimilar(u"shop/staging/keyed-"_s, 3);
        test::Visitor &person = visit(u"approver"_s, u"/"_s, true);
        person.see(u"wants to read all keys"_s);
        person.pressKey(downKey);
        person.see(u"Sven Okafor wants to change 3 secrets in shop/staging."_s);
        person.checkLayout(u"set"_s);
        person.pressKey(shiftKey + u'a');
        person.expect(takesKeys);
        person.pressKey(enterKey);
        person.see(u"You approved 3 requests."_s);
        QCOMPARE(person.inputs, 3);
    }

    void lateKeyWarningDeselectsItsRequest()
    {
        const test::PlayedStore::Secret secret{.keys = {u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"lab"_s,
                                {{u"lab/a"_s, secret}, {u"lab/b"_s, secret}, {u"lab/c"_s, secret}});
        store.submit(u"developer"_s, u"lab/a"_s, oneValue);
        store.submit(u"developer"_s, u"lab/b"_s, oneValue);
        const QString misspelt =
            store.submit(u"developer"_s, u"lab/c"_s, QJsonObject{{u"PASWORD"_s, u"new"_s}});
        broker().sql(
            "UPDATE access_requests SET environment_type = 'staging' WHERE status = 'pending'");
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.press(u"Approve 3…"_s);
        person.see(u"Waiting for an agent to look up the keys."_s);
        store.work();
        person.see(u"The secret has no key “PASWORD”."_s);
        person.expect(u"all('.items > li')[0].innerText.includes('one letter away')"_s);
        person.checkLayout(u"set-with-warning"_s);
        person.press(u"Approve 2 requests"_s);
        person.see(u"You approved 2 requests."_s);
        store.work();
        QCOMPARE(broker().statusOf(misspelt), u"pending"_s);
    }

    void longJustificationIsHeightLimitedInDialog()
    {
        const test::PlayedStore::Secret secret{.keys = {u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"mill"_s,
                                {{u"mill/a"_s, secret}, {u"mill/b"_s, secret}});
        store.submit(u"developer"_s, u"mill/a"_s, oneValue);
        store.submit(u"developer"_s, u"mill/b"_s, oneValue);
        store.work();
        broker().sql("UPDATE access_requests SET environment_type = 'staging', "
                     "justification = repeat(E'routine\\n', 80) WHERE status = 'pending'");
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.press(u"Approve 2…"_s);
        person.expect(u"all('.items > li').length === 2"_s);
        person.expect(u"all('.decision-details')[0].offsetHeight < 200"_s);
        person.expect(
            u"all('.decision-details .user-text').some((each) => each.scrollHeight > 1000)"_s);
        person.checkLayout(u"set-with-long-justification"_s);
        person.press(u"Approve 2 requests"_s);
        person.see(u"You approved 2 requests."_s);
    }

    void failureAmongManySimilarRequestsShowsNotice()
    {
        std::map<QString, test::PlayedStore::Secret> secrets;
        for (int number = 10; number < 22; ++number)
            secrets[u"farm/%1"_s.arg(number)] = {.keys = {u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"farm"_s, secrets);
        QStringList ids;
        for (const auto &each : secrets)
            ids.append(store.submit(u"developer"_s, each.first, oneValue));
        store.work();
        broker().sql(
            "UPDATE access_requests SET environment_type = 'staging' WHERE status = 'pending'");
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.press(u"Approve 12…"_s);
        person.press(u"Approve 12 requests"_s);
        person.see(u"You approved 12 requests."_s);
        person.press(u"Account"_s);
        const QByteArray failed = ids.front().toLatin1();
        broker().sql(
            "UPDATE access_requests SET status = 'failed' WHERE id = '" + failed +
            "'; INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
            "VALUES ('system', 'request.transition', 'request:" +
            failed + "', 'success', gen_random_uuid())");
        person.expect(u"document.querySelector('.notice.bad')?.innerText.includes('farm/10')"_s);
    }

    void decidedRequestIsFoundInTwoTaps()
    {
        const QString id = change(u"shop/prod/yesterday"_s, u"The zebra has escaped"_s);
        broker().approve(id);
        broker().approve(change(u"shop/prod/today"_s));
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.press(u"Decided"_s);
        person.press(u"shop/prod/yesterday"_s);
        person.see(u"Marta Lindqvist (approver@example.org) approved."_s);
        QCOMPARE(person.inputs, 2);

        person.press(u"Decided"_s);
        person.see(u"shop/prod/today"_s);
        person.checkLayout(u"decided"_s);
        const auto search = [&](const QString &text) {
            person.pressKey(controlKey + u'k');
            person.type({}, text);
        };
        search(u"zebra sven"_s);
        person.expect(
            u"all('.row').length === 1 && all('.row')[0].innerText.includes('yesterday')"_s);
        search(u"giraffe"_s);
        person.see(u"No requests in “Decided” match your search."_s);
        search(m_fixture->publicUrl + u"/requests/"_s + id);
        person.see(u"requested to change 1 key in shop/prod/yesterday"_s);
        person.miss(u"giraffe"_s);
        person.expect(u"!front.innerText.includes('%1')"_s.arg(id));
        person.press(u"Details"_s);
        person.see(id);
        person.checkLayout(u"details"_s);
    }

    void searchContinuesPastEmptyPage()
    {
        change(u"shop/prod/db"_s, u"The okapi has escaped"_s);
        const QByteArray newer = change(u"shop/prod/other"_s).toLatin1();
        broker().sql(R"(INSERT INTO access_requests
            SELECT (jsonb_populate_record(r, jsonb_build_object('id', gen_random_uuid(), 'justification', 'copy'))).*
            FROM access_requests r, generate_series(1, 2100) WHERE id = ')" +
                     newer + '\'');
        const auto remove = qScopeGuard(
            [&] { broker().sql("DELETE FROM access_requests WHERE justification = 'copy'"); });
        for (const auto &[who, view] :
             {std::pair(u"approver"_s, u"waiting"_s), std::pair(u"developer"_s, u"mine"_s)}) {
            test::Visitor &person = visit(who, u"/?view="_s + view);
            person.pressKey(u"/"_s);
            person.type({}, u"okapi"_s);
            person.expect(
                u"all('.row').length === 1 && all('.row')[0].innerText.includes('okapi')"_s);
        }
    }

    void similarRowCombinesReasonsAndTagsOfAllRequests()
    {
        m_fixture->addSecrets({u"shop/staging/one"_s, u"shop/staging/two"_s});
        change(u"shop/staging/one"_s, u"First reason"_s);
        m_fixture->submit(u"developer"_s, u"shop/staging/two"_s, QJsonObject{{u"URL"_s, u"v"_s}},
                          u"Second reason"_s);
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.see(u"First reason · Second reason"_s);
        person.expect(u"all('.set .tag')[0].innerText === 'new key'"_s);
        person.checkLayout(u"set-with-tag"_s);
    }

    void placeholderSyntaxInUserNameIsShownLiterally()
    {
        const QString name = u"{time:2026-01-01} {{Bo"_s;
        broker().addUser(u"bo"_s, {u"developer"_s});
        broker().sql("UPDATE users SET display_name = '" + name.toUtf8() +
                     "' WHERE email LIKE 'bo@%'");
        const QString id = m_fixture->submit(u"bo"_s, u"shop/prod/db"_s, oneValue);
        const QString comments = u"/api/v1/requests/%1/comments"_s.arg(id);
        QCOMPARE(broker().post(comments, u"bo"_s, R"({"text":"Any news?"})").status, 201);
        test::Visitor &person = visit(u"bo"_s, u"/requests/"_s + id);
        person.see(name + u" commented"_s);
        person.press(u"Details"_s);
        person.see(u"In 7 days"_s);
        QCOMPARE(broker().post(u"/api/v1/requests/%1/cancel"_s.arg(id), u"bo"_s).status, 200);
    }

    void ticketAndPipelineAreShown()
    {
        const QString id = change(u"shop/prod/db"_s);
        broker().sql(
            R"(UPDATE access_requests SET ticket = 'OPS-812', pipeline_run = '{"repository":"acme/shop"}'
                        WHERE status = 'pending')");
        test::Visitor &person = visit(u"developer"_s, u"/requests/"_s + id);
        person.see(u"Ticket\nOPS-812"_s);
        person.see(u"a pipeline in “acme/shop”"_s);
    }

    void onCallUserFindsRequestInTwoTapsAfterUrgentAlert()
    {
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('on call', '[]');"
                     "UPDATE workflow_definitions SET emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'on call')");
        broker().addUser(u"omar"_s, {u"developer"_s, u"on call"_s});
        test::setChannels(broker(), u"email:approvers"_s);
        const QString id = change(u"shop/prod/db"_s);
        test::Visitor &person = visit(u"developer"_s, u"/requests/"_s + id);
        person.see(u"omar can give emergency approval."_s);
        person.expect(u"!all('nav a').some((tab) => tab.innerText.includes('Emergency'))"_s);
        person.checkLayout(u"reminders"_s);
        person.press(u"Remind approvers"_s);
        person.see(u"You reminded the approvers on "_s);
        person.press(u"This is urgent…"_s);
        person.press(u"Send notification"_s);
        person.see(u"You alerted them on "_s);
        person.miss(u"This is urgent…"_s);
        QTRY_VERIFY(m_fixture->linkInMailTo("omar").endsWith(id));

        visit(u"omar"_s, u"/"_s);
        person.press(u"Emergency"_s);
        person.see(u"Sven Okafor · change 1 key"_s);
        person.checkLayout(u"on-call"_s);
        person.press(u"shop/prod/db"_s);
        person.see(u"Emergency…"_s);
        QCOMPARE(person.inputs, 2);
        person.pressKey(u"e"_s);
        person.see(u"Give emergency approval?"_s);
    }

    void formWithFiveKeysFitsInAboutOneAndAHalfScreens()
    {
        broker().sql("UPDATE workflow_definitions SET justification_hint = 'Name the ticket'");
        test::PlayedStore store(broker(), u"billing"_s, {{u"billing/db"_s, {}}});
        test::Visitor &person = visit(u"developer"_s, u"/new?ref=billing/db"_s);
        person.see(u"Waiting for an agent to look them up."_s);
        store.work();
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"DB_HOST=db.internal\nDB_USER=billing\nDB_PASSWORD=tulip-4711\n"
                                "DB_POOL=20\nSTRIPE_WEBHOOK_SECRET=whsec_9fK2mP"_s);
        person.press(u"Add keys"_s);
        person.expect(u"all('.key-rows .tag').length === 5"_s);
        person.see(u"Name the ticket."_s);
        person.expect(
            u"/“billing.prod” and needs 1 approval/.test(all('.note.production')[0].innerText)"_s);
        person.type(u"Reason"_s, u"Set up the billing service, OPS-744"_s);
        checkWithScreen(u"form"_s, {1100, 1080});
        const int height = person.browser.evaluate(u"return scroller.scrollHeight"_s).toInt();
        QVERIFY2(height <= 844 * 16 / 10, QByteArray::number(height).constData());
        person.expect(u"all('[name=key]').every((key) => key.scrollWidth <= key.clientWidth)"_s);
        for (const QString &kind : {u"Random"_s, u"Ask"_s, u"Remove"_s}) {
            person.select(u"Value source"_s, kind);
            person.expect(u"reach(all('.key-rows li').pop())"_s);
            person.checkLayout(u"form-"_s + kind.toLower());
        }
    }

    void formSupportsValueKeyForAzureGcpAndParameterStore()
    {
        for (const QString &provider : {u"azure-kv"_s, u"gcp-sm"_s, u"aws-params"_s}) {
            const QString name = provider == "aws-params"_L1 ? u"/db-password"_s : u"db-password"_s;
            test::Visitor &person =
                visit(u"developer"_s, u"/new?ref=%1&key=value&justification=j"_s.arg(name));
            person.press(u"Provider and store"_s);
            person.select(u"Provider"_s, api::factsOf(provider).label.toString());
            person.see(u"are stored as fields in a JSON object"_s);
            person.select(u"Value source"_s, u"Random"_s);
            person.press(u"Create request"_s);
            person.see(u"wants to change 1 key in %1:%2"_s.arg(provider, name));
            QCOMPARE(broker().count("access_requests WHERE target_provider_type = '" +
                                    provider.toLatin1() + "'"),
                     1);
        }
    }

    void cooldownScalesWithLoadTimeWithinBounds()
    {
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        const QJsonValue rests = person.browser.evaluate(uR"(
            return import(new URL('reloads.js', document.querySelector('script[type=module]').src))
                .then(({restAfter}) => [[0, 0], [200, 30000], [550, 550], [30000, 30000], [30000, 40]].map((loads) => restAfter(...loads)).join()))"_s);
        QCOMPARE(rests.toString(), u"1000,1500,5000,10000,1000"_s);
    }

    void cooldownDelaysEventReloadsButNotUserActions()
    {
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        const QJsonValue seen = person.browser.evaluate(uR"(
            const address = new URL('reloads.js', document.querySelector('script[type=module]').src);
            const sleep = (time) => new Promise((resolve) => setTimeout(resolve, time));
            return import(address).then(async ({reloader}) => {
                const starts = [];
                const reach = async (count) => { while (starts.length < count) await sleep(10); };
                // The first load earns a rest of 2 s, and the second one of 10 s.
                const loads = reloader(() => sleep([250, 1100, 0][starts.push(performance.now()) - 1]));
                for (let change = 0; change < 5; ++change) loads.afterChange();
                await reach(2);
                loads.afterAction();
                await reach(3);
                return [starts[1] - starts[0] >= 2200, starts[2] - starts[1] < 11000].join();
            }))"_s);
        QCOMPARE(seen.toString(), u"true,true"_s);
    }

    void openRequestReloadsOnlyForEventsOnItsSecret()
    {
        const QString id = change(u"shop/prod/db"_s);
        test::Visitor &person = visit(u"approver"_s, u"/requests/"_s + id, true);
        person.see(u"Sven Okafor wants to change 1 key in shop/prod/db"_s);
        person.miss(u"Waiting for an agent to look them up."_s);
        person.browser.evaluate(u"performance.clearResourceTimings()"_s);
        for (int waiting = 2; waiting <= 5; ++waiting) {
            change(u"shop/prod/unrelated-%1"_s.arg(waiting));
            person.see(u"Waiting %1"_s.arg(waiting));
        }
        // The start of the page and its timer may cause a load each.
        person.expect(uR"(['/timeline', '/wanted-values'].every((end) =>
            performance.getEntriesByType('resource').filter(({name}) => name.endsWith(end)).length <= 2))"_s);
        change(u"shop/prod/db"_s);
        person.see(u"Show the other request"_s);
    }

    void pageWithoutInboxListFetchesOnlyCount()
    {
        change(u"shop/prod/db"_s);
        test::Visitor &person = visit(u"approver"_s, u"/?view=account"_s, true);
        person.see(u"Waiting 1"_s);
        change(u"shop/prod/other"_s);
        person.see(u"Waiting 2"_s);
        person.expect(u"!performance.getEntriesByType('resource')"
                      u".some(({name}) => name.includes('with_summary'))"_s);
        person.press(u"Waiting"_s);
        person.expect(u"all('.row').length === 2"_s);
    }

    void secondVisitLoadsAssetsFromCache()
    {
        test::Visitor &person = visit(u"approver"_s, u"/"_s);
        person.open(u"about:blank"_s);
        person.open(m_fixture->directUrl + u"/new"_s);
        person.see(u"Create request"_s);
        person.expect(
            uR"(((files) => files.length > 40 && files.every((file) => file.transferSize === 0))(
            performance.getEntriesByType('resource').filter(({name}) => !name.includes('/api/'))))"_s);
    }

    void accountPageManagesPasswordSecondFactorAndSessions()
    {
        broker().addUser(u"ada"_s, {u"developer"_s});
        const auto statusOfLogin = [&](const QByteArray &token) {
            return broker()
                .call("GET", u"/api/v1/users/me"_s, {}, {},
                      {{"Authorization"_ba, "Bearer " + token}})
                .status;
        };
        const QByteArray other = broker().login(u"ada"_s);
        test::Visitor &person = visit(u"ada"_s, u"/"_s);
        person.press(u"Account"_s);
        person.see(u"This browser"_s);
        person.checkLayout(u"account"_s);
        QCOMPARE(statusOfLogin(other), 200);
        person.press(u"End"_s);
        person.see(u"Session ended: "_s);
        QCOMPARE(statusOfLogin(other), 401);
        const QByteArray third = broker().login(u"ada"_s);
        person.press(u"Account"_s);
        person.press(u"End all other sessions"_s);
        person.see(u"Ended 1 session."_s);
        QCOMPARE(statusOfLogin(third), 401);

        const QString own = u"a password of my own"_s;
        person.press(u"Change password…"_s);
        person.press(u"Cancel"_s);
        person.press(u"Change password…"_s);
        person.see(u"revoke your API tokens"_s);
        person.type(u"Current password"_s, QString::fromUtf8(BrokerFixture::password));
        person.type(u"New password"_s, u"password1234"_s);
        person.type(u"Confirm new password"_s, u"password1234"_s);
        person.press(u"Change password"_s);
        person.see(u"password is too easy to guess."_s);
        person.type(u"New password"_s, own);
        person.type(u"Confirm new password"_s, own);
        person.press(u"Change password"_s);
        person.see(u"Password changed. Your other sessions have been signed out, and your API "
                   u"tokens revoked."_s);

        person.press(u"Set up second factor…"_s);
        person.type(u"Password"_s, own);
        person.press(u"Continue"_s);
        person.see(u"Scan this"_s);
        QVERIFY(!QTest::currentTestFailed());
        const test::AuthenticatorApp app(person.browser.textOf(u".app-key"_s));
        person.type(u"Code"_s, QString::fromLatin1(app.code()));
        person.press(u"Enable second factor"_s);
        person.see(u"Save your recovery codes"_s);
        QVERIFY(!QTest::currentTestFailed());
        const QString recoveryCode = person.browser.textOf(u".codes li"_s);
        person.press(u"Continue"_s);
        const auto prove = [&](const QString &button, const QString &code) {
            person.press(button);
            person.type(u"Password"_s, own);
            person.type(u"Code"_s, code);
            person.checkLayout(u"account-proof"_s);
            person.pressKey(enterKey);
        };
        person.browser.addSecurityKey();
        prove(u"Add security key…"_s, recoveryCode);
        person.press(u"Use security key"_s);
        person.see(u"Your security key is ready."_s);
        person.open(m_fixture->directUrl + u"/?view=account"_s);
        person.see(u"and 1 security key."_s);
        prove(u"Disable…"_s, QString::fromLatin1(app.code(1)));
        person.see(u"Not set up."_s);
    }

    void approvedReadIsRevealedFromOwnRequests()
    {
        test::addApprovedRead(*m_fixture);
        test::Visitor &person = visit(u"li"_s, u"/?view=mine"_s, true);
        // A wide screen opens the first request, where the secret's name links to another page.
        person.press(u"Reveal PASSWORD"_s);
        person.see(u"kT7vQ2mXw9LpR4zHc8Nd"_s);
        checkWithScreen(u"reveal"_s, {1360, 960});
        person.press(u"Copy PASSWORD"_s);
        person.see(u"Copied."_s);
    }

    /// Runs late because it leaves other people's requests behind.
    void requesterAndSecretNamesAreNotClipped()
    {
        const QString id = test::fillInbox(*m_fixture);
        test::Visitor &person = visit(u"approver"_s, u"/requests/"_s + id);
        person.see(u"3 keys unchanged."_s);
        person.see(u"Yes, it accepts both until Friday."_s);
        person.checkLayout(u"company"_s);
        person.press(u"Waiting"_s);
        person.see(u"change 10 secrets"_s);
        person.see(u"change 3 secrets"_s);
        person.see(u"value problem"_s);
        checkWithScreen(u"company-list"_s, {391, 826});
        person.press(u"shop/prod/gateway"_s);
        person.see(u"certificate expired on "_s);
        person.see(u"1 key unchanged."_s);
        person.miss(u"changed in store"_s);
        person.checkLayout(u"company-bad-value"_s);
        person.press(u"Waiting"_s);

        test::overfillInbox(*m_fixture);
        person.see(u"Waiting 40"_s);
        person.checkLayout(u"forty-list"_s);
        const QString isWhole = uR"(all('.row .person, .row strong').every((each) => {
            const [box, row] = [each, each.closest('.row')].map((one) => one.getBoundingClientRect());
            return box.right <= row.right && box.bottom <= row.bottom && each.scrollWidth <= each.clientWidth + 1;
        }) && all('.row').length === 31)"_s;
        person.expect(isWhole);
        person.setScreen(1366, 768);
        person.press(u"customer-portal/prod/object-storage-uploads-35"_s);
        person.see(u"Raghunathan-Whitfield wants to read"_s);
        person.expect(isWhole);
        person.checkLayout(u"forty"_s);
    }

    /// Runs last because it adds a second store, after which secret names include their store.
    void databaseUserCanBeRequestedInForm()
    {
        broker().sql(
            "UPDATE workflow_definitions SET max_access_seconds = 7200, further_groups = '[]'");
        test::Visitor &person = visit(u"developer"_s, u"/new?ref=shop-read&justification=j"_s);
        person.press(u"Provider and store"_s);
        person.select(u"Provider"_s, u"Vault database users"_s);
        person.expect(u"document.querySelector('[name=type][value=patch]').disabled"_s);
        person.press(u"Create request"_s);
        person.see(u"a temporary database user with the role"_s);
        QCOMPARE(broker().count("access_requests WHERE access_seconds = 3600"), 1);
        test::leaveUnremovedUser(broker());
        person.see(u"Not removed"_s);
        person.see(u"“dora-x4k2m9qa” may still work"_s);
        person.see(u"A database user for 1 hour, starting at approval."_s);
        person.expect(u"!document.querySelector('.key-table')"_s);
        test::addFailedRemovals(broker(), 6);
        const QString id = broker().value("SELECT request_id FROM database_users LIMIT 1");
        test::Visitor &admin = visit(u"admin"_s, u"/requests/"_s + id);
        admin.see(u"4 more users: 4 not removed."_s);
        admin.checkLayout(u"database-user"_s);
    }

    void providerSignInExplainsSuspendedRoles()
    {
        broker().sql(
            "INSERT INTO group_roles (id, group_name, role_id, scope, created_by) SELECT "
            "gen_random_uuid(), 'many', id, '{}', 'system' FROM roles WHERE name = 'auditor'");
        m_fixture->provider.behave({.person = {{u"sub"_s, u"maya"_s},
                                               {u"email"_s, u"maya@example.org"_s},
                                               {u"hasgroups"_s, true}}});
        test::Visitor &person = *m_person;
        person.startAfresh();
        person.open(m_fixture->publicUrl + u'/');
        person.press(u"Sign in with Example Corp"_s);
        person.see(u"You are in too many groups"_s);
        person.press(u"Continue"_s);
        person.see(u"Account"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebInbox)
#include "tst_web_inbox.moc"
