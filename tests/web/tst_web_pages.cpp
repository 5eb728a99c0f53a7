// The pages as people use them, on the screen of a phone.
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/web/scenes.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QString password = u"a good long password"_s;
const QString storedValue = u"<b>hunter2</b> & \"co\""_s;
const QString enterKey = u"\uE007"_s;
const QString escapeKey = u"\uE00C"_s;
const QJsonObject oneValue{{u"PASSWORD"_s, u"new"_s}};
const QString asksBeforeClosing =
    u"!dispatchEvent(new Event('beforeunload', {cancelable: true}))"_s;

QJsonObject personOf(const QString &name)
{
    return {{u"sub"_s, name},
            {u"email"_s, QString(name + u"@example.org"_s)},
            {u"auth_time"_s, QDateTime::currentSecsSinceEpoch()}};
}

} // namespace

class TestWebPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanupTestCase();

    void emailLinkLeadsToApprovalAfterProviderSignIn();
    void revealedValueIsMaskedAndLeavingWithoutCopyingNeedsConfirmation();
    void listUpdatesLiveAndKeepsPosition();
    void voteCountsOnceAndIsReconfirmedIfEffectChanges();
    void similarRequestsAreDecidedAllOrNone();
    void failureAfterApprovalStaysVisible();
    void urlsInReasonsAndCommentsBecomeLinks();
    void valuesAreLoadedFromFilesUnchanged();
    void revealedValuesCanBeCopiedAndSaved();
    void outstandingApproverGroupIsShownWithItsMembers();
    void userSuppliedMarkupIsShownAsPlainText();
    void anotherOriginCannotUseTheCookie();
    void formWritesTypedPastedAndRandomValues();
    void correctionShowsAndKeepsAlphabetAndAwsTags();
    void requesterRepliesToCommentAndPostponesChange();
    void timedAccessAllowsRepeatReveal();
    void keyRemovalCanBeUndone();
    void emergencyApprovalCanBeGivenAndReviewed();
    void valuesCanBeRequestedFromOtherPeople();
    void everyConfirmationShowsRequestDetails();
    void formInputSurvivesSessionExpiryOnlyForSameUser();
    void providerSignInAndFreshLoginWorkInAnotherTab();
    void tabsShareSignInAndSignOut();
    void approverIsWarnedAboutMisspelledKey();
    void formSuggestsExistingKeysAndWarnsAboutSimilarOnes();
    void secretPageShowsDetailsAndActions();
    void developersLandOnSearchableListOfTheirSecrets();
    void envFileParsingMatchesConsole();
    void newcomerSetsUpPasswordAndSecondFactor();

private:
    BrokerFixture &broker() { return *m_fixture->broker; }

    /// For a test that needs hidden tabs or the back-forward cache.
    test::Visitor &useFullBrowser();
    /// Opens a page of the server without the proxy, and signs in there.
    void visit(const QString &name, const QString &path);
    void enterPassword(const QString &name, const QString &typed = password);
    void endSessionsOfBrowser();
    /// Somebody else approves the request on the page.
    void approveShown();
    /// Two taps that are faster than any answer, also if the gate has just covered the form.
    void submitTwice();

    std::unique_ptr<test::WebFixture> m_fixture;
    std::optional<test::Visitor> m_inShell;
    std::optional<test::Visitor> m_inFullBrowser;
    test::Visitor *m_person = nullptr;
};

void TestWebPages::initTestCase()
{
    m_fixture = std::make_unique<test::WebFixture>();
    m_person = &m_inShell.emplace();
}

void TestWebPages::init()
{
    m_person->startAfresh();
    m_person = &*m_inShell;
    broker().sql("UPDATE workflow_definitions SET min_approvers = 1, fresh_login_seconds = 0, "
                 "further_groups = '[]', notification_channels = '[]', emergency_role_id = NULL, "
                 "max_access_seconds = 0");
    m_fixture->withdrawAll();
}

void TestWebPages::cleanupTestCase()
{
    m_inShell.reset();
    m_inFullBrowser.reset();
    m_fixture.reset();
}

test::Visitor &TestWebPages::useFullBrowser()
{
    if (!m_inFullBrowser)
        m_inFullBrowser.emplace(test::Chromium::Edition::Full).startAfresh();
    m_person = &*m_inFullBrowser;
    return *m_person;
}

void TestWebPages::enterPassword(const QString &name, const QString &typed)
{
    m_person->type(u"Email address"_s, name + u"@example.org"_s);
    m_person->type(u"Password"_s, typed);
    m_person->pressKey(enterKey);
}

void TestWebPages::visit(const QString &name, const QString &path)
{
    m_person->open(m_fixture->directUrl + path);
    m_person->press(u"Sign in with a password"_s);
    enterPassword(name);
    m_person->see(u"Account"_s);
}

void TestWebPages::endSessionsOfBrowser()
{
    broker().sql(
        "UPDATE sessions SET revoked_at = now() WHERE program = 'Chrome' AND revoked_at IS NULL");
}

void TestWebPages::approveShown()
{
    if (!QTest::currentTestFailed())
        broker().approve(
            m_person->browser.evaluate(u"return location.pathname.slice(-36)"_s).toString());
}

void TestWebPages::submitTwice()
{
    m_person->expect(u"!isPaused"_s);
    m_person->browser.evaluate(uR"(
        const form = document.querySelector('dialog.question form') ?? document.querySelector('main form');
        form?.requestSubmit();
        form?.requestSubmit();)"_s);
}

void TestWebPages::emailLinkLeadsToApprovalAfterProviderSignIn()
{
    test::Visitor &person = *m_person;
    broker().addUser(u"marta"_s, {u"approver"_s});
    test::setChannels(broker(), {u"email:approvers"_s, u"email:requester"_s});
    const QString id =
        m_fixture->submit(u"developer"_s, u"shop/prod/db"_s, QJsonArray{u"PASSWORD"_s},
                          u"INC-2291: the replica refuses connections since 03:10."_s);
    QTRY_VERIFY(!m_fixture->linkInMailTo("marta").isEmpty());
    const QString link = m_fixture->linkInMailTo("marta");
    m_fixture->provider.behave({.error = u"access_denied"_s});
    person.open(link);
    person.see(u"Sign in to open the request."_s);
    person.checkLayout(u"login"_s);
    person.press(u"Sign in with Example Corp"_s);
    person.see(u"The identity provider did not log you in."_s);
    m_fixture->provider.behave({.person = personOf(u"marta"_s)});
    person.press(u"Sign in with Example Corp"_s);
    person.see(u"Link your account"_s);
    person.type(u"Password"_s, password);
    person.press(u"Link account"_s);

    person.see(u"This is Sven Okafor's first request in this project."_s);
    person.see(u"Production"_s);
    person.expect(
        u"location.href === '%1' && localStorage.length === 0 && !document.cookie"_s.arg(link));
    person.checkLayout(u"request"_s);
    person.press(u"Copy link"_s);
    person.expect(u"await navigator.clipboard.readText() === '%1'"_s.arg(link));
    QCOMPARE(broker().statusOf(id), u"pending"_s);
    person.press(u"Approve…"_s);
    person.see(u"If you approve, 1 value will be read for Sven Okafor ("_s);
    person.checkLayout(u"approve"_s);
    person.press(u"Approve"_s);
    person.see(u") can reveal each value once, until "_s);
    person.checkLayout(u"approved"_s);

    person.press(u"Account"_s);
    person.press(u"Sign out"_s);
    person.see(u"sign out of your identity provider"_s);
    person.open(link);
    person.press(u"Sign in with a password"_s);
    enterPassword(u"developer"_s);
    person.press(u"Reveal PASSWORD"_s);
    person.see(storedValue);
}

void TestWebPages::revealedValueIsMaskedAndLeavingWithoutCopyingNeedsConfirmation()
{
    test::Visitor &person = useFullBrowser();
    broker().approve(m_fixture->submit(u"developer"_s, u"shop/staging/mailer"_s, QJsonArray()));
    m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, oneValue);
    visit(u"developer"_s, u"/"_s);
    person.press(u"Mine"_s);
    person.expect(
        u"/23 hours left[^]*ready to reveal/.test(document.querySelector('.row').innerText)"_s);
    person.checkLayout(u"own-list"_s);
    person.press(u"shop/staging/mailer"_s);
    person.see(u"Reveal all"_s);
    person.checkLayout(u"ready"_s);
    // The values are used up, but the response is late, and then it is an error.
    person.browser.evaluate(uR"(
        const real = fetch;
        window.fetch = async (url, options) => {
            const reply = await real(url, options);
            if (!url.href.endsWith('/reveals') || window.answer) return reply;
            await new Promise((resolve) => window.answer = resolve);
            return new Response('{"error":"unavailable"}', {status: 503, headers: {'Content-Type': 'application/problem+json'}});
        };)"_s);
    person.press(u"Reveal all"_s);
    person.expect(u"window.answer && "_s + asksBeforeClosing);
    // Who has turned away meanwhile is shown nothing.
    person.browser.evaluate(u"dispatchEvent(new Event('blur')); window.answer?.()"_s);
    person.see(u"Your values are below."_s);
    person.miss(storedValue);
    person.press(u"Show PASSWORD"_s);
    person.see(storedValue);
    person.checkLayout(u"revealed"_s);
    person.pressKey(escapeKey);
    person.miss(storedValue);

    person.expect(asksBeforeClosing);
    person.browser.evaluate(u"history.back()"_s);
    person.see(u"You have not copied 2 revealed values."_s);
    person.press(u"Stay"_s);
    person.press(u"Copy USER"_s);
    person.expect(u"await navigator.clipboard.readText() === 'shop'"_s);
    person.press(u"Show PASSWORD"_s);
    person.switchTo(person.openTab());
    person.see(u"Revealed and cleared"_s);
    person.miss(storedValue);
    person.press(u"Mine"_s);
    person.see(u"You have not copied 1 revealed value."_s);
    person.press(u"Stay"_s);
    person.press(u"Copy PASSWORD"_s);
    person.expect(u"await navigator.clipboard.readText() === '%1'"_s.arg(storedValue));
    person.expect(
        u"!(%1) && localStorage.length + sessionStorage.length === 0"_s.arg(asksBeforeClosing));
}

void TestWebPages::listUpdatesLiveAndKeepsPosition()
{
    test::Visitor &person = *m_person;
    broker().sql("UPDATE workflow_definitions SET min_approvers = 2");
    visit(u"approver"_s, u"/login"_s);
    person.see(u"No requests are waiting for your decision."_s);
    person.checkLayout(u"empty-list"_s);
    m_fixture->submit(u"developer"_s, u"shop/prod/payroll"_s, QJsonArray(), u"need it quickly"_s);
    for (int number = 1; number <= 11; ++number)
        m_fixture->submit(u"developer"_s, u"shop/prod/service-%1"_s.arg(number), oneValue);
    person.see(u"Waiting 12"_s);
    // A stream that the server refuses would be listed here, and the page would poll.
    person.expect(
        u"!performance.getEntriesByType('resource').some(({name}) => name.endsWith('/events'))"_s);
    person.checkLayout(u"list"_s);

    // The agent fails on this file only after the approver has left the request.
    m_fixture->writeSecret(u"shop/prod/service-9"_s, "[]");
    person.press(u"shop/prod/service-9"_s);
    person.press(u"Approve…"_s);
    person.press(u"Approve"_s);
    person.see(u"Next request"_s);
    const QString id = person.browser.evaluate(u"return location.pathname.slice(-36)"_s).toString();
    person.browser.evaluate(u"history.back()"_s);
    person.see(u"shop/prod/service-9 1 more approval is needed."_s);
    person.expect(
        u"document.activeElement.innerText.includes('service-10') && scroller.scrollTop > 100"_s);
    QCOMPARE(broker().post(u"/api/v1/requests/%1/approve"_s.arg(id), u"admin"_s).status, 200);
    person.see(u"shop/prod/service-9 Failed:"_s);
    person.expect(
        u"scroller.getBoundingClientRect().bottom <= notices.getBoundingClientRect().top"_s);
    person.checkLayout(u"notice"_s);

    person.pressKey(enterKey);
    person.press(u"Reject…"_s);
    person.press(u"Reject"_s);
    person.see(u"Enter a reason."_s);
    // What the keyboard of a phone leaves.
    person.setScreen(360, 300);
    person.expect(u"front.querySelector('.danger').getBoundingClientRect().bottom <= 300"_s);
    person.type(u"Reason"_s, u"wrong cluster"_s);
    person.press(u"Reject"_s);
    person.see(u". Reason: wrong cluster"_s);
    person.press(u"Next request"_s);
    person.expect(u"document.querySelector('h1').innerText.includes('shop/prod/service-11')"_s);
}

void TestWebPages::voteCountsOnceAndIsReconfirmedIfEffectChanges()
{
    test::Visitor &person = *m_person;
    broker().sql("UPDATE workflow_definitions SET min_approvers = 2, fresh_login_seconds = 900");
    const QString id = m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, oneValue);
    visit(u"approver"_s, u"/requests/"_s + id);
    person.press(u"Approve…"_s, 2);
    person.see(u"One more approval is needed after yours"_s);
    QCOMPARE(broker().post(u"/api/v1/requests/%1/approve"_s.arg(id), u"admin"_s).status, 200);
    person.press(u"Approve"_s);
    person.see(u"The approvals have changed."_s);
    person.see(u"If you approve, "_s);

    broker().sql("UPDATE sessions SET proven_at = now() - interval '1h' WHERE program = 'Chrome'");
    person.type(u"Comment"_s, u"agreed by phone"_s);
    // Records each vote's key. The first accepted vote loses its response, and the next gets a 404.
    person.browser.evaluate(uR"(
        const real = fetch;
        window.keys = [];
        window.fetch = async (url, options) => {
            const reply = await real(url, options);
            if (!url.href.endsWith('/decisions')) return reply;
            keys.push(options.headers.get('Idempotency-Key'));
            if (keys.length === 3) return new Response('404 page not found', {status: 404});
            return keys.length === 2 ? Promise.reject(new TypeError()) : reply;
        };)"_s);
    submitTwice();
    person.see(u"Confirm your identity"_s);
    person.checkLayout(u"fresh-login"_s);
    person.type(u"Password"_s, password);
    person.pressKey(enterKey);
    person.press(u"Approve"_s);
    person.see(u"An agent wrote 1 value."_s);
    person.see(u"agreed by phone"_s);
    person.expect(u"keys.length === 4 && new Set(keys).size === 1"_s);
    person.checkLayout(u"executed"_s);
    QCOMPARE(broker().count("approvals WHERE request_id = '" + id.toLatin1() + "'"), 2);
}

void TestWebPages::similarRequestsAreDecidedAllOrNone()
{
    test::decideSimilar(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::failureAfterApprovalStaysVisible()
{
    test::approveAndSeeFailure(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::urlsInReasonsAndCommentsBecomeLinks()
{
    test::followLinks(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::valuesAreLoadedFromFilesUnchanged()
{
    test::loadFiles(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::revealedValuesCanBeCopiedAndSaved()
{
    test::copyAndSaveValues(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::outstandingApproverGroupIsShownWithItsMembers()
{
    test::waitForAGroup(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::userSuppliedMarkupIsShownAsPlainText()
{
    test::Visitor &person = *m_person;
    const QString markup = u"<img src=x onerror=\"document.title='run'\">"_s;
    broker().addUser(u"marked"_s, {u"developer"_s});
    broker().sql("UPDATE users SET display_name = '<i>Eve</i>' WHERE email LIKE 'marked@%'");
    const QString ref = u"shop/staging/<u>"_s + QString(150, u'w');
    m_fixture->submit(u"marked"_s, ref, QJsonObject{{markup, u"v"_s}, {u"A\u200bB"_s, u"v"_s}},
                      markup + u'\n' + QString(300, u'x'));
    visit(u"approver"_s, u"/"_s);
    person.see(u"<i>Eve</i>"_s);
    person.checkLayout(u"markup-list"_s);
    person.press(ref);
    person.see(u"<i>Eve</i>'s reason · marked@example.org"_s);
    person.see(u"A\\u{200b}B"_s);
    person.checkLayout(u"markup"_s);
    person.press(u"Reject…"_s);
    person.type(u"Reason"_s, markup);
    person.checkLayout(u"reject"_s);
    person.press(u"Reject"_s);
    person.see(u". Reason: "_s + markup);
    person.expect(u"!document.querySelector('main :is(img, i, u)')"_s);
    person.open(m_fixture->directUrl + u"/requests/3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s);
    person.see(u"Request not found"_s);
}

void TestWebPages::anotherOriginCannotUseTheCookie()
{
    test::Visitor &person = *m_person;
    const QString id = m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, oneValue);
    visit(u"approver"_s, u"/"_s);
    const test::ScriptedHttpServer other([](const test::ScriptedRequest &) {
        return test::ScriptedResponse{.headers = {{"Content-Type", "text/html"}}, .body = "<body>"};
    });
    // Another port of the same host is the same site, so the browser does add the cookie.
    person.open(u"http://localhost:%1/"_s.arg(other.url().port()));
    QVERIFY(other.requests().front().header("cookie").contains("sb="));
    const QJsonValue outcomes = person.browser.evaluate(uR"(
        const [server, id] = arguments;
        const vote = (options) => fetch(`${server}/api/v1/requests/${id}/approve`,
            {method: 'POST', credentials: 'include', body: '{}', ...options}).then((reply) => reply.type, () => 'refused');
        const headers = {'X-Secret-Broker': '1'};
        return Promise.all([vote({headers}), vote({}), vote({headers, mode: 'no-cors'})]).then(String);)"_s,
                                                        {m_fixture->directUrl, id});
    QCOMPARE(outcomes.toString(), u"refused,refused,opaque"_s);
    QCOMPARE(broker().statusOf(id), u"pending"_s);
}

void TestWebPages::formWritesTypedPastedAndRandomValues()
{
    test::Visitor &person = *m_person;
    visit(u"developer"_s, u"/new?ref=shop/prod/db&key=CERTIFICATE&value=never"_s);
    person.see(u"In Files · eu-1"_s);
    person.expect(
        u"front.querySelector('[name=key]').value === 'CERTIFICATE' && !front.querySelector('[name=value]').value"_s);
    person.type(u"Value"_s, u"first\n<second>"_s);
    person.type(u"Reason"_s, u"tpyo"_s);
    person.type(u"Secret"_s, u"somewhere/else"_s);
    person.see(u"No known secrets match."_s);
    person.type(u"Secret"_s, u"asia:shop/prod/db"_s);
    person.press(u"Create request"_s);
    person.see(u"Unknown store “asia”."_s);
    person.checkLayout(u"new-unknown"_s);
    person.type(u"Secret"_s, u"staging/m"_s);
    person.see(u"shop/staging/mailer"_s);
    person.checkLayout(u"new-search"_s);
    person.press(u"shop/staging/mailer"_s);

    person.press(u"Paste .env…"_s);
    person.type(u"Lines"_s, u"export TOKEN=\"a b\"\nURL=${HOST}/db\n"_s);
    person.press(u"Add keys"_s);
    person.see(u"Line 2: The value references another value"_s);
    person.checkLayout(u"new-pasted"_s);
    person.press(u"Create request"_s);
    person.see(u"The key “URL” has no value."_s);
    person.select(u"Value source"_s, u"Random"_s);
    const int before = broker().count("access_requests");
    submitTwice();
    person.see(u"1 approval is needed."_s);
    QCOMPARE(broker().count("access_requests"), before + 1);
    person.checkLayout(u"own-request"_s);

    person.press(u"Correct…"_s);
    person.type(u"Reason"_s, u"typo"_s);
    person.checkLayout(u"correction"_s);
    person.press(u"Submit correction"_s);
    person.see(u"Show original request"_s);
    approveShown();
    person.see(u"An agent wrote 3 values."_s);
    const QJsonObject written = m_fixture->secret(u"shop/staging/mailer"_s);
    QCOMPARE(written[u"CERTIFICATE"].toString(), u"first\n<second>"_s);
    QCOMPARE(written[u"TOKEN"].toString(), u"a b"_s);
    QCOMPARE(written[u"URL"].toString().size(), 32);

    person.press(u"Request again"_s);
    person.press(u"Read values"_s);
    person.checkLayout(u"new-read"_s);
    person.press(u"Create request"_s);
    person.see(u"wants to read 3 keys"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"Withdrawn by "_s);
}

void TestWebPages::correctionShowsAndKeepsAlphabetAndAwsTags()
{
    test::correctWithAlphabetAndTags(*m_person, *m_fixture,
                                     std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::timedAccessAllowsRepeatReveal()
{
    m_fixture->writeSecret(u"shop/prod/db"_s, R"({"PASSWORD":"hunter2"})");
    visit(u"developer"_s,
          u"/new?action=read&provider=file&ref=shop/prod/db&key=PASSWORD&justification=move"_s);
    test::askForHoursAndRevealAgain(*m_person, broker());
}

void TestWebPages::emergencyApprovalCanBeGivenAndReviewed()
{
    const auto ask = [&] { return m_fixture->submit(u"developer"_s, u"shop/prod/db"_s, oneValue); };
    visit(u"approver"_s, u"/requests/"_s + ask());
    test::useAndReviewEmergency(*m_person, broker(), ask(), m_fixture->directUrl + u'/');
}

void TestWebPages::requesterRepliesToCommentAndPostponesChange()
{
    const QString id = m_fixture->submit(u"developer"_s, u"shop/prod/db"_s, oneValue);
    visit(u"developer"_s, u"/requests/"_s + id);
    test::replyAndPostpone(*m_person, broker(), id);
}

void TestWebPages::keyRemovalCanBeUndone()
{
    const QString id = m_fixture->submit(u"developer"_s, u"shop/prod/legacy"_s, oneValue);
    visit(u"developer"_s, u"/requests/"_s + id);
    test::removeAndUndo(*m_person, broker());
}

void TestWebPages::valuesCanBeRequestedFromOtherPeople()
{
    test::askOthers(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::everyConfirmationShowsRequestDetails()
{
    test::readEveryConfirmation(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::formInputSurvivesSessionExpiryOnlyForSameUser()
{
    test::Visitor &person = *m_person;
    visit(u"developer"_s, u"/new?ref=shop/staging/db&key=PASSWORD&justification=late"_s);
    person.see(u"In Files · eu-1"_s);
    person.checkLayout(u"new"_s);
    person.type(u"Value"_s, u"half a val"_s);
    endSessionsOfBrowser();
    submitTwice();
    person.see(u"Your session has ended."_s);
    person.pressKey(escapeKey);
    person.pressKey(escapeKey);
    person.checkLayout(u"session-ended"_s);
    enterPassword(u"developer"_s, u"wrong"_s);
    person.see(u"Login failed."_s);
    enterPassword(u"developer"_s);
    person.see(u"1 approval is needed."_s);
    approveShown();
    person.see(u"An agent wrote 1 value."_s);
    QCOMPARE(m_fixture->secret(u"shop/staging/db"_s)[u"PASSWORD"].toString(), u"half a val"_s);

    // Somebody else who signs in here gets nothing of the form.
    person.press(u"Request again"_s);
    person.type(u"Value"_s, u"only mine"_s);
    endSessionsOfBrowser();
    submitTwice();
    enterPassword(u"approver"_s);
    person.see(u"You do not have permission to create requests."_s);
}

void TestWebPages::providerSignInAndFreshLoginWorkInAnotherTab()
{
    test::Visitor &person = useFullBrowser();
    broker().sql("UPDATE workflow_definitions SET fresh_login_seconds = 900");
    const QString id = m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, oneValue);
    const QString page = m_fixture->publicUrl + u"/requests/"_s + id;
    m_fixture->provider.behave({.person = personOf(u"ada"_s)});
    person.open(page + u"#state=unknown&error_description=Call+me"_s);
    person.see(u"This sign-in was started in a different browser"_s);
    person.miss(u"Call me"_s);
    person.press(u"Sign in with Example Corp"_s);
    person.see(u"Request not found"_s);
    broker().grant(broker().idOf(u"ada"_s), u"approver"_s, "{}");
    person.open(page);
    person.press(u"Approve…"_s);
    person.type(u"Comment"_s, u"kept all the way"_s);

    endSessionsOfBrowser();
    QJsonObject longAgo = personOf(u"ada"_s);
    longAgo.insert(u"auth_time"_s, QDateTime::currentSecsSinceEpoch() - 3600);
    m_fixture->provider.behave({.person = longAgo});
    submitTwice();
    person.press(u"Sign in with Example Corp"_s);
    person.press(u"Approve"_s);
    m_fixture->provider.behave({.person = personOf(u"ada"_s)});
    person.press(u"Continue with Example Corp"_s);
    person.press(u"Approve"_s);
    person.see(u"An agent wrote 1 value."_s);
    person.see(u"kept all the way"_s);
    QTRY_COMPARE(person.browser.command(u"/window/handles"_s, {}, "GET").toArray().size(), 1);
}

void TestWebPages::tabsShareSignInAndSignOut()
{
    test::Visitor &person = useFullBrowser();
    const QString id =
        m_fixture->submit(u"developer"_s, u"shop/staging/db"_s, oneValue, u"for two tabs"_s);
    endSessionsOfBrowser();
    person.open(m_fixture->directUrl + u"/requests/"_s + id);
    person.see(u"Sign in"_s);
    const QString first = person.openTab();
    visit(u"approver"_s, u"/"_s);
    const QString second = person.browser.command(u"/window"_s, {}, "GET").toString();
    person.switchTo(first);
    person.see(u"for two tabs"_s);
    QCOMPARE(broker().count("sessions WHERE program = 'Chrome' AND revoked_at IS NULL"), 1);

    person.open(m_fixture->directUrl + u"/new"_s);
    person.press(u"Account"_s);
    person.press(u"Sign out"_s);
    person.see(u"You are signed out."_s);
    QCOMPARE(broker().count("sessions WHERE program = 'Chrome' AND revoked_at IS NULL"), 0);
    person.browser.evaluate(u"history.go(-2)"_s);
    person.see(u"Sign in to open the request."_s);
    person.miss(u"for two tabs"_s);
    person.switchTo(second);
    person.see(u"Sign in with Example Corp"_s);
    person.miss(u"for two tabs"_s);
}

void TestWebPages::approverIsWarnedAboutMisspelledKey()
{
    test::noticeAMisspeltKey(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::formSuggestsExistingKeysAndWarnsAboutSimilarOnes()
{
    test::fillFormForASecret(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::secretPageShowsDetailsAndActions()
{
    test::workAtThePageOfASecret(*m_person, *m_fixture,
                                 std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::developersLandOnSearchableListOfTheirSecrets()
{
    test::searchSecrets(*m_person, *m_fixture, std::bind_front(&TestWebPages::visit, this));
}

void TestWebPages::envFileParsingMatchesConsole()
{
    test::readEnvFiles(*m_person, m_fixture->directUrl);
}

void TestWebPages::newcomerSetsUpPasswordAndSecondFactor()
{
    test::Visitor &person = *m_person;
    const QString server = m_fixture->startStrictServer();
    const QString own = u"a password of my own"_s;
    broker().addUser(u"nina"_s, {u"developer"_s});
    broker().sql("UPDATE users SET password_needs_change = true WHERE email LIKE 'nina@%'");
    person.open(server + u"/new"_s);
    person.see(u"Sign in"_s);
    person.checkLayout(u"login-password"_s);
    enterPassword(u"nina"_s);
    person.type(u"New password"_s, own);
    person.type(u"Confirm new password"_s, own);
    person.checkLayout(u"first-password"_s);
    person.press(u"Change password"_s);
    person.press(u"Continue"_s);
    person.see(u"Scan this"_s);
    person.checkLayout(u"second-factor"_s);
    QVERIFY(!QTest::currentTestFailed());
    const test::AuthenticatorApp app(person.browser.textOf(u".app-key"_s));
    person.type(u"Code"_s, QString::fromLatin1(app.code()));
    person.press(u"Enable second factor"_s);
    person.see(u"Save your recovery codes"_s);
    person.checkLayout(u"recovery-codes"_s);
    QVERIFY(!QTest::currentTestFailed());
    const QString recoveryCode = person.browser.textOf(u".codes li"_s);
    person.press(u"Continue"_s);
    person.see(u"Reason"_s);

    const QJsonValue keyPage = person.browser.evaluate(uR"(
        return import('/web/api.js').then(({call}) => call('auth/second-factor/security-keys',
            {method: 'POST', body: {password: arguments[0], code: arguments[1]}})).then(({url}) => url))"_s,
                                                       {own, recoveryCode});
    person.browser.addSecurityKey();
    person.open(keyPage.toString());
    person.press(u"Use security key"_s);
    person.see(u"Your security key is ready."_s);
    for (const bool withKey : {true, false}) {
        endSessionsOfBrowser();
        person.open(server);
        enterPassword(u"nina"_s, own);
        person.see(u"Use your second factor"_s);
        person.press(u"Back"_s);
        person.expect(u"document.activeElement.name === 'password'"_s);
        person.type({}, own);
        person.press(u"Sign in"_s);
        person.see(u"Use your second factor"_s);
        if (withKey)
            person.checkLayout(u"code"_s);
        else
            person.type(u"Code"_s, QString::fromLatin1(app.code(1)));
        person.press(withKey ? u"Use security key"_s : u"Continue"_s);
        person.see(u"Search by name or key"_s);
    }
}

QTEST_GUILESS_MAIN(TestWebPages)
#include "tst_web_pages.moc"
