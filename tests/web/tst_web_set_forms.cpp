// Creating sets in the browser: with the form, from a rejected set, and by undoing a written one.
#include "tests/web/played_store.h"
#include "tests/web/set_fixture.h"

#include <ranges>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Waits for this many value fields, and gives each its own value.
const QString typeValues =
    uR"(all('[name=value]').length === %1 && all('[name=value]').map((input, at) => {
    input.value = `own-${at}`;
    return input.dispatchEvent(new Event('input', {bubbles: true}));
}))"_s;

} // namespace

class TestWebSetForms : public QObject, test::SetFixture
{
    Q_OBJECT

    /// Opens the form for these secrets, with a reason and a value for each.
    test::Visitor &fillForm(const QStringList &refs, const QString &reason)
    {
        QString link = u"/new?"_s;
        for (const QString &ref : refs)
            link += u"&secret=%1&key=PASSWORD"_s.arg(
                broker().value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + "'"));
        test::Visitor &person = visit(link, u"developer"_s);
        person.type(u"Reason"_s, reason);
        person.expect(typeValues.arg(refs.size()));
        return person;
    }

    /// Submits a set that changes every secret in the store, and has it written.
    QStringList writeSet(test::PlayedStore &store)
    {
        std::map<QString, QJsonObject> changes;
        for (const QString &ref : store.secrets | std::views::keys)
            changes[ref] = oneValue;
        const QStringList ids = store.submitSet(u"developer"_s, changes);
        for (const QString &id : ids)
            broker().approve(id);
        store.work();
        return ids;
    }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init() { reset(); }

    void cleanupTestCase() { stop(); }

    void formChecksEverythingBeforeItSubmitsASet()
    {
        const QStringList refs = addSecrets(u"shop/prod/form-"_s, 3);
        test::Visitor &person = fillForm(refs, u"OPS-850"_s);
        const QByteArray made = "access_requests WHERE justification = 'OPS-850'";
        person.select(u"Value source"_s, u"Ask"_s);
        person.see(u"Deselect this option to ask someone else for a value."_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"Nothing was submitted. Fix or leave out shop/prod/form-3."_s);
        person.expect(
            u"all('.part [role=alert]').map((each) => Number(each.innerText !== '')).join('') === '001'"_s);
        person.checkLayout(u"set-form-refused"_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.type(u"Value"_s, u"changeme"_s);
        person.checkLayout(u"set-form"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"shop/prod/form-3 PASSWORD: looks like a placeholder"_s);
        QCOMPARE(broker().count(made), 0);
        person.press(u"Send anyway"_s);
        person.see(u"Sven Okafor wants to change 3 secrets in shop/prod."_s);
        QCOMPARE(broker().count(made + " AND set_size = 3"), 3);
        person.expect(u"String(posts) === 'check,check,request-sets'"_s);
    }

    void focusGoesToTheValueOnceTheKeyIsFilledIn()
    {
        test::PlayedStore store(broker(), u"focus"_s,
                                {{u"focus/a"_s, {{u"PIN"_s}}}, {u"focus/b"_s, {{u"A"_s, u"B"_s}}}});
        const QString link = u"/new?secret="_s + store.idOf(u"focus/a"_s);
        const QString isAtValueOf = uR"(document.activeElement.name === 'value' &&
            document.activeElement.closest('li').querySelector('[name=key]').value === '%1')"_s;
        test::Visitor &person =
            visit(link + u"&secret="_s + store.idOf(u"focus/b"_s), u"developer"_s);
        // A secret's only key is filled in when the agent reports it.
        person.expect(u"(all('[name=key]')[0].focus(), true)"_s);
        person.expect(u"all('.part').every((part) => part.innerText.includes('an agent'))"_s);
        store.work();
        person.expect(isAtValueOf.arg(u"PIN"_s));
        // The first key takes the empty row, and the second gets a new one.
        for (const QString &key : {u"A"_s, u"B"_s}) {
            person.press(u"Add "_s + key);
            person.expect(isAtValueOf.arg(key));
        }
        person.open(m_fixture->directUrl + link + u"&key=PIN"_s);
        person.expect(isAtValueOf.arg(u"PIN"_s));
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, u"PIN=4711\nC=\"unclosed"_s);
        person.press(u"Add keys"_s);
        person.expect(isAtValueOf.arg(u"C"_s));
    }

    void secretsStaySelectedAcrossSearches()
    {
        const QStringList refs = addSecrets(u"shop/prod/picked-"_s, 3);
        test::Visitor &person = visit(u"/secrets"_s, u"developer"_s);
        person.press(u"Select "_s + refs[0]);
        person.see(u"Change 1 secret…"_s);
        person.type(u"Search by name or key"_s, u"picked-2"_s);
        person.see(u"1 selected secret not shown"_s);
        person.press(u"Clear selection"_s);
        person.miss(u"Change 1 secret…"_s);
        for (const int at : {0, 2}) {
            person.type(u"Search by name or key"_s, refs[at]);
            person.press(u"Select "_s + refs[at]);
        }
        person.checkLayout(u"set-selection"_s);
        person.press(u"Change 2 secrets…"_s);
        person.see(u"Create a set of 2"_s);
        person.expect(u"all('.part h2').map((each) => each.innerText.at(-1)).join() === '1,3'"_s);
    }

    void lostResponseIsReportedAndRetryCreatesNoSecondSet()
    {
        test::Visitor &person = fillForm(addSecrets(u"shop/prod/lost-"_s, 3), u"OPS-851"_s);
        const QByteArray made = "access_requests WHERE justification = 'OPS-851'";
        person.browser.evaluate(uR"(
            const real = fetch;
            window.fetch = async (url, options) => {
                const reply = await real(url, options);
                return url.href.endsWith('/request-sets') && !window.isOnline ? Promise.reject(new TypeError()) : reply;
            };)"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"The set may or may not have been submitted."_s);
        QCOMPARE(broker().count(made), 3);
        person.select(u"Value source"_s, u"Ask"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"Your earlier attempt may have created the set."_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.expect(u"window.isOnline = true"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"wants to change 3 secrets"_s);
        QCOMPARE(broker().count(made), 3);
    }

    void refusalAfterTheCheckIsShownAtItsMember()
    {
        test::Visitor &person = fillForm(addSecrets(u"shop/prod/late-"_s, 3), u"OPS-853"_s);
        person.browser.evaluate(uR"(window.intercept = (verb) =>
            verb === 'check' ? Response.json({members: [{}, {}, {}]}) : undefined)"_s);
        person.select(u"Value source"_s, u"Ask"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"Nothing was submitted. Fix or leave out shop/prod/late-3."_s);
        person.expect(u"all('.part [role=alert]')[2].innerText"_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.type(u"Value"_s, u"tulip-4711"_s);
        person.type(u"Reason"_s, u"OPS-853: tulip-4711"_s);
        person.press(u"Create a set of 3"_s);
        person.expect(u"document.activeElement.name === 'justification'"_s);
        QCOMPARE(broker().count("access_requests WHERE justification LIKE 'OPS-853%'"), 0);
    }

    void importedValuesOfASetAreCheckedTogether()
    {
        test::Visitor &person = fillForm(addSecrets(u"shop/prod/pasted-"_s, 2), u"OPS-854"_s);
        QString lines;
        for (int number = 0; number < 21; ++number)
            lines += u"SETTING_%1=\n"_s.arg(number);
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, lines + u"Z_PASS=changeme"_s);
        person.press(u"Add keys"_s);
        person.press(u"Create a set of 2"_s);
        person.press(u"Write empty values"_s);
        person.see(u"shop/prod/pasted-2 Z_PASS: looks like a placeholder"_s);
        person.press(u"Go back"_s);
        person.expect(
            u"document.activeElement.value === 'changeme' && String(posts) === 'check,check'"_s);
    }

    void singleValuesOfParametersFormASet()
    {
        const test::PlayedStore::Secret value{.keys = {u"value"_s}, .form = u"text"_s};
        test::PlayedStore store(broker(), u"ssm"_s, {{u"/ssm/a"_s, value}, {u"/ssm/b"_s, value}},
                                u"aws-params"_s);
        test::Visitor &person = visit(
            u"/new?secret=%1&secret=%2"_s.arg(store.idOf(u"/ssm/a"_s), store.idOf(u"/ssm/b"_s)),
            u"developer"_s);
        person.type(u"Reason"_s, u"OPS-855"_s);
        person.expect(typeValues.arg(2));
        // `press` would wait for the keys, but the agent only reports them during the submission.
        person.expect(u"!front.querySelector('form').requestSubmit()"_s);
        person.expect(u"posts.includes('check')"_s);
        store.work();
        person.see(u"wants to change 2 secrets"_s);
        person.expect(u"/^(check,){2,}request-sets$/.test(posts)"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-855' AND set_size = 2"),
                 2);
    }

    void questionAboutEmptyValuesNamesTheSecrets()
    {
        test::Visitor &person = fillForm(addSecrets(u"shop/prod/empty-"_s, 3), u"OPS-856"_s);
        person.expect(uR"(all('[name=value]').slice(1).map((input) => {
            input.value = '';
            return input.dispatchEvent(new Event('input', {bubbles: true}));
        }))"_s);
        person.press(u"Create a set of 3"_s);
        person.see(u"“PASSWORD” in shop/prod/empty-2\n“PASSWORD” in shop/prod/empty-3"_s);
        person.checkLayout(u"several-empty"_s);
    }

    void reasonWithAnyValueStopsEveryRequest()
    {
        const QStringList refs = addSecrets(u"shop/prod/reason-"_s, 2);
        test::Visitor &person = fillForm(refs, u"The vendor sent tulip-4711"_s);
        person.press(u"Decide together"_s);
        person.type(u"Value"_s, u"tulip-4711"_s);
        // The server refuses this key before it compares the value with the reason.
        person.type(u"Key"_s, QString(300, u'K'));
        person.press(u"Create 2 requests"_s);
        person.see(u"Nothing was submitted. Fix or leave out shop/prod/reason-2."_s);
        person.type(u"Key"_s, u"PASSWORD"_s);
        person.press(u"Create 2 requests"_s);
        person.expect(u"document.activeElement.name === 'justification' && document.activeElement"
                      u".closest('.field').innerText.includes('contains one of the new values')"_s);
        person.checkLayout(u"several-reason"_s);
        QCOMPARE(broker().count("access_requests WHERE justification LIKE '%tulip-4711'"), 0);
    }

    void formExplainsWhyItOffersNoSet()
    {
        test::Visitor &person = fillForm(
            {u"shop/staging/db"_s, u"shop/staging/mailer"_s, u"shop/prod/db"_s}, u"OPS-852"_s);
        person.see(u"Only available for secrets in the same store and environment."_s);
        person.expect(u"all('[name=together]')[0].disabled"_s);
        person.checkLayout(u"several-no-set"_s);
        person.press(u"Leave out shop/prod/db"_s);
        person.press(u"Leave out"_s);
        person.see(u"Create a set of 2"_s);
        person.press(u"Decide together"_s);
        person.select(u"Value source"_s, u"Ask"_s);
        person.see(u"Not available if you ask someone else for a value."_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.press(u"Decide together"_s);
        person.see(u"Create a set of 2"_s);
    }

    void rejectedSetIsRequestedAgainAsASet()
    {
        const QStringList refs = addSecrets(u"shop/prod/again-"_s, 2);
        const QJsonObject random{{u"generate"_s, QJsonObject{{u"length"_s, 40}}}};
        const QStringList ids = m_fixture->submitSet(
            refs,
            QJsonObject{{u"TOKEN"_s, random}, {u"PASSWORD"_s, QJsonObject{{u"remove"_s, true}}}});
        m_fixture->post(ids[0], u"reject"_s, u"carla"_s, {{u"reason"_s, u"Not today"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[1], u"developer"_s);
        person.see(u"Nothing was written."_s);
        person.expect(u"all('button').map((each) => each.innerText).filter((text) => "
                      u"text.endsWith('again')).join() === 'Request set again'"_s);
        person.press(u"Request set again"_s);
        person.expect(u"all('[name=kind]').map((kind) => kind.value).join() === "
                      u"'remove,random,remove,random'"_s);
        person.press(u"Create a set of 2"_s);
        person.see(u"Withdraw set…"_s);
        QCOMPARE(broker().count("access_requests WHERE status = 'pending' AND set_size = 2 AND "
                                "justification = 'OPS-840: release 4.2'"),
                 2);

        visit(person.browser.evaluate(u"return location.pathname"_s).toString())
            .expect(u"/rejected an earlier request.*Not today/s"
                    u".test(all('.whole-set .comment.bad')[0].innerText)"_s);
    }

    void writtenSetIsUndoneAsANewSet()
    {
        const test::PlayedStore::Secret secret{{u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"pay"_s,
                                {{u"pay/a"_s, secret}, {u"pay/b"_s, secret}, {u"pay/c"_s, secret}});
        const QStringList ids = writeSet(store);
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.see(u"Undo only pay:pay/a…"_s);
        person.checkLayout(u"set-written"_s);
        // The secret's history offers the whole set first, too.
        person.open(m_fixture->directUrl + u"/secrets/"_s + store.idOf(u"pay/a"_s));
        person.press(u"Undo set…"_s);
        person.see(u"Request undo of 3 secrets"_s);
        person.see(u"that the set added. No one sees the values, except those of plain keys."_s);
        person.checkLayout(u"set-undo-from-history"_s);
        person.press(u"Undo only pay:pay/a…"_s);
        person.see(u"The others in its set keep their current values."_s);
        person.type(u"Reason"_s, u"OPS-860"_s);
        person.checkLayout(u"set-undo-member"_s);
        person.press(u"Request undo"_s);
        person.see(u"wants to undo a change in"_s);
        QVERIFY(!QTest::currentTestFailed());
        broker().approve(
            broker().value("SELECT id FROM access_requests WHERE justification = 'OPS-860'"));
        store.work();

        person.press(u"Show original change"_s);
        person.press(u"Undo set…"_s);
        person.see(u"Can't undo pay:pay/a: It has already been undone."_s);
        person.type(u"Reason"_s, u"OPS-861"_s);
        person.checkLayout(u"set-undo"_s);
        person.press(u"Request undo of 2 secrets"_s);
        person.see(u"Withdraw set…"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-861' AND set_size = 2 "
                                "AND status = 'pending' AND undoes_id IS NOT NULL"),
                 2);
    }

    void teammateUndoesASetWithoutOpeningIt()
    {
        const test::PlayedStore::Secret secret{{u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"team"_s,
                                {{u"team/a"_s, secret}, {u"team/b"_s, secret}});
        writeSet(store);
        broker().addUser(u"mia"_s, {u"developer"_s});
        test::Visitor &person = visit(u"/secrets/"_s + store.idOf(u"team/a"_s), u"mia"_s);
        person.see(u"Other people's reads aren't shown."_s);
        person.see(u"changed “PASSWORD”."_s);
        person.expect(u"all('.history a').length === 0"_s);
        person.checkLayout(u"team-history"_s);
        person.press(u"Undo set…"_s);
        person.see(u"Undo only team:team/a…"_s);
        person.type(u"Reason"_s, u"OPS-870"_s);
        person.checkLayout(u"team-undo"_s);
        person.press(u"Request undo of 2 secrets"_s);
        person.see(u"Withdraw set…"_s);
        person.miss(u"Show original change"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-870' AND set_size = 2"),
                 2);
    }

    void setWithOneUndoableMemberCanBeUndone()
    {
        const test::PlayedStore::Secret secret{{u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"last"_s,
                                {{u"last/a"_s, secret}, {u"last/b"_s, secret}});
        const QStringList ids = writeSet(store);
        m_fixture->post(ids[0], u"undo"_s, u"developer"_s, {{u"justification"_s, u"j"_s}});
        broker().approve(broker().value("SELECT id FROM access_requests WHERE undoes_id = '" +
                                        ids[0].toUtf8() + "'"));
        store.work();
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.press(u"Undo set…"_s);
        person.see(u"Can't undo last:last/a: It has already been undone."_s);
        person.type(u"Reason"_s, u"OPS-862"_s);
        person.checkLayout(u"set-undo-one"_s);
        person.press(u"Request undo of 1 secret"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(
            broker().value("SELECT undoes_id FROM access_requests WHERE justification = 'OPS-862'"),
            ids[1]);

        person.open(m_fixture->directUrl + u"/secrets/"_s + store.idOf(u"last/b"_s));
        person.press(u"Undo set…"_s);
        person.see(u"An undo has already been requested."_s);
        person.press(u"Show undo request"_s);
        person.see(u"Withdraw…"_s);
    }

    void refusedUndoIsShownAtItsSecret()
    {
        const test::PlayedStore::Secret secret{{u"PASSWORD"_s}};
        test::PlayedStore store(broker(), u"race"_s,
                                {{u"race/a"_s, secret}, {u"race/b"_s, secret}});
        const QStringList ids = writeSet(store);
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.press(u"Undo set…"_s);
        person.type(u"Reason"_s, u"OPS-863"_s);
        // As if the second change had been archived in the meantime.
        person.browser.evaluate(uR"(
            const [real, id] = [fetch, arguments[0]];
            window.fetch = (url, options) => real(url, {...options, body: options.body?.replace(id, crypto.randomUUID())});)"_s,
                                {ids[1]});
        person.press(u"Request undo of 2 secrets"_s);
        person.see(u"Nothing was submitted. The undo of race:race/b was refused."_s);
        person.expect(u"all('li [role=alert]')[1].innerText"_s);
        person.checkLayout(u"set-undo-refused"_s);
        person.expect(u"String(posts) === 'check,request-sets'"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-863'"), 0);
    }
};

QTEST_GUILESS_MAIN(TestWebSetForms)
#include "tst_web_set_forms.moc"
