// Scenes with the keys of a secret, its page and the list of secrets.
#include "tests/support/services/secret_rows.h"
#include "tests/web/played_store.h"
#include "tests/web/scenes.h"

#include <QDate>
#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

const QString keyWithMarkup = u"<img src=x><b>K</b>"_s;
const QStringList keysOfDatabase{u"DB_PASSWORD"_s, u"DB_URL"_s, u"DB_USER"_s, u"SMTP_USER"_s,
                                 keyWithMarkup};
const QString hasNoMarkup = u"!document.querySelector('main :is(img, b)')"_s;

QString newestRequest(const BrokerFixture &broker)
{
    return broker.value("SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
}

/// `keys` are in the order of the page, each with its state.
void expectKeyStates(Visitor &person, const QString &keys,
                     Visitor::Where where = Visitor::Where::current())
{
    person.expect(
        u"all('.key-table tr').map((key) => `${key.firstChild.innerText} ${key.querySelector('.tag')?.innerText ?? ''}`.trim()).join(', ') === '%1'"_s
            .arg(keys),
        where);
}

void enterDueDate(Visitor &person, QDate day)
{
    person.expect(u"all('[name=due]')[0] && (all('[name=due]')[0].value = '%1')"_s.arg(
        day.toString(Qt::ISODate)));
}

/// Begins at the page of the secret `pay/db`, which the person may edit.
void editDueDateAndWatch(Visitor &person, PlayedStore &store)
{
    person.press(u"Set due date…"_s);
    person.press(u"Save"_s);
    person.see(u"Enter a date."_s);
    enterDueDate(person, QDate::currentDate().addYears(3));
    person.checkLayout(u"secret-due"_s);
    person.press(u"Save"_s);
    person.expect(u"/Due on [^\\n]*%1[^\\n]*date set for this secret/.test(front.innerText)"_s.arg(
        QDate::currentDate().year() + 3));
    person.press(u"Set due date…"_s);
    person.press(u"Never"_s);
    person.press(u"Save"_s);
    person.see(u"Never due."_s);
    person.press(u"Set due date…"_s);
    person.press(u"Set by its store or environment"_s);
    person.press(u"Save"_s);
    person.see(u"Due date\n\nNone"_s);

    ++store.secrets.at(u"pay/db"_s).version;
    store.discover();
    person.browser.evaluate(u"location.reload()"_s);
    person.see(u"A change outside Secret Broker was detected on "_s);
    person.see(u"An agent detected that the secret was changed outside"_s);
    person.checkLayout(u"secret-outside"_s);
    person.press(u"Ignore changes…"_s);
    person.checkLayout(u"secret-ignore"_s);
    person.press(u"Ignore changes"_s);
    person.see(u"Ignored"_s);
    person.miss(u"A change outside Secret Broker was detected"_s);
    person.press(u"Monitor changes…"_s);
    person.press(u"Monitor changes"_s);
    person.see(u"Ignore changes…"_s);
}

/// Begins at the page of the secret `pay/db`.
void rotateAndUndo(Visitor &person, BrokerFixture &broker, PlayedStore &store)
{
    person.press(u"Rotate…"_s);
    person.press(u"Continue"_s);
    person.see(u"Choose at least one key."_s);
    person.press(u"DB_PASSWORD"_s);
    person.press(keyWithMarkup);
    person.checkLayout(u"secret-rotate"_s);
    person.press(u"Continue"_s);
    person.see(u"3 keys unchanged."_s);
    person.type(u"Reason"_s, u"Quarterly rotation"_s);
    person.press(u"Create request"_s);
    expectKeyStates(person, keyWithMarkup + u" replaced, DB_PASSWORD replaced"_s);
    person.see(u"random, 32 characters"_s);
    person.press(u"pay:pay/db"_s);
    person.expect(u"/Open requests\\s+Change 2 keys pay:pay.db/.test(front.innerText)"_s);
    person.checkLayout(u"secret-open"_s);
    QVERIFY(!QTest::currentTestFailed());
    const QString change = newestRequest(broker);
    broker.approve(change);
    store.work();
    person.see(u"DB_PASSWORD set just now"_s);
    person.see(u"Approved by Marta Lindqvist."_s);

    person.press(u"Undo…"_s);
    person.see(u"that the change added. No one sees the values, except those of plain keys."_s);
    person.type(u"Reason"_s, u"The database has the old one"_s);
    person.press(u"Request undo"_s);
    person.see(u"wants to undo a change in"_s);
    expectKeyStates(person, keyWithMarkup + u" restored, DB_PASSWORD restored"_s);
    person.miss(u"Undoing reverts"_s);
    QVERIFY(!QTest::currentTestFailed());
    const QString undo = newestRequest(broker);
    broker.approve(undo);
    store.work();
    person.press(u"Show original change"_s);
    person.see(u"Undone on "_s);
    person.expect(
        u"all('.title .tag').pop().innerText === 'undone' && !all('.note.good').length"_s);
    person.miss(u"Undo…"_s);
    person.checkLayout(u"undone"_s);
    person.press(u"Show undo request"_s);
    person.expect(u"location.pathname.endsWith('%1')"_s.arg(undo));
    person.press(u"pay:pay/db"_s);
    person.see(u"Sven Okafor undid a change to "_s);
    person.see(u"Undone on "_s);

    person.press(u"Change DB_PASSWORD"_s);
    person.select(u"Value source"_s, u"Random"_s);
    person.type(u"Reason"_s, u"Once more"_s);
    person.press(u"Create request"_s);
    person.see(u"random, 32 characters\nlast set "_s);
    QCOMPARE(broker.post(u"/api/v1/requests/%1/cancel"_s.arg(newestRequest(broker)), u"developer"_s)
                 .status,
             200);
    person.press(u"pay:pay/db"_s);
}

/// An older store has a secret of the same name.
void keepTheDefaultStore(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    broker.sql(listedSecret("prod", "gcp-sm", "twin"));
    broker.sql(listedSecret("default", "gcp-sm", "twin"));
    const auto remove = qScopeGuard([&] {
        broker.sql(
            "DELETE FROM access_requests WHERE effective_ref = 'twin';"
            "DELETE FROM secrets WHERE secret_ref = 'twin';"
            "DELETE FROM stores WHERE provider_type = 'gcp-sm' AND name IN ('default', 'prod')");
    });
    const QString id = broker.value(
        "SELECT id FROM secrets WHERE secret_ref = 'twin' AND cluster_name = 'default'");
    visit(u"developer"_s, u"/new?action=read&key=K&justification=look&secret="_s + id);
    person.expect(u"document.querySelector('[name=cluster]')?.value === 'default'"_s);
    person.press(u"Create request"_s);
    person.expect(u"location.pathname.includes('/requests/')"_s);
    QCOMPARE(broker.value("SELECT secret_id FROM access_requests WHERE effective_ref = 'twin'"),
             id);
}

/// The store `crm` has the default mount `kv`, and is not the only one.
void typeNamesIntoTheForm(Visitor &person, WebFixture &fixture)
{
    BrokerFixture &broker = *fixture.broker;
    broker.sql(listedSecret("crm", "vault", "crm/db", "team"));
    const auto request = [&](const QString &name) {
        person.open(fixture.directUrl + u"/new?action=read&key=K&justification=look"_s);
        person.type(u"Secret"_s, name);
        person.type(u"Reason"_s, name);
        // Ctrl+Enter, because `press` would wait for keys that no agent reports here.
        person.pressKey(u"\uE009\uE007"_s);
    };
    request(u"nowhere/known"_s);
    person.see(u"This secret's store is unknown."_s);
    for (const auto &[name, mount] :
         {std::pair(u"crm:crm/db"_s, u"kv"_s), std::pair(u"crm:team//crm/db"_s, u"team"_s),
          std::pair(u"crm:team/crm/db"_s, u"team"_s)}) {
        request(name);
        person.expect(u"location.pathname.includes('/requests/')"_s);
        QCOMPARE(broker.value("SELECT concat_ws(' ', cluster_name, kv_mount, effective_ref) FROM "
                              "access_requests WHERE justification = '" +
                              name.toUtf8() + '\''),
                 u"crm %1 crm/db"_s.arg(mount));
        QCOMPARE(
            broker.post(u"/api/v1/requests/%1/cancel"_s.arg(newestRequest(broker)), u"developer"_s)
                .status,
            200);
    }
}

} // namespace

void noticeAMisspeltKey(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    PlayedStore store(*fixture.broker, u"erp"_s, {{u"erp/db"_s, {.keys = keysOfDatabase}}});
    const QString id = store.submit(
        u"developer"_s, u"erp/db"_s,
        QJsonDocument::fromJson(
            R"({"<img src=x><b>K</b>":"v","DB_HOST":"v","DB_PASWORD":"v","SMTP_USER":{"remove":true}})")
            .object());
    visit(u"approver"_s, u"/requests/"_s + id);
    person.see(u"The secret's keys are not known yet. Waiting for an agent to look them up."_s);
    person.checkLayout(u"keys-unknown"_s);
    // No event tells of the agent's answer, so the page keeps asking.
    person.expect(
        u"performance.getEntriesByName(location.href.replace('/requests', '/api/v1/requests')).length > 4"_s);
    person.press(u"Approve…"_s);
    person.see(u"If you approve, "_s);
    store.work();
    const QString others = keyWithMarkup + u" replaced, DB_HOST new, "_s;
    const QString expected = u"DB_PASWORD new, "_s + others + u"SMTP_USER removed"_s;
    expectKeyStates(person, expected);
    person.see(u"The secret has no key “DB_PASWORD”."_s);
    person.checkLayout(u"keys-approve"_s);
    person.press(u"Cancel"_s);
    person.expect(u"all('.suspicious').length === 1"_s);
    expectKeyStates(person, expected);
    person.see(u"one letter away from “DB_PASSWORD”"_s);
    person.see(u"3 keys unchanged."_s);
    person.expect(hasNoMarkup);
    person.checkLayout(u"keys"_s);
    fixture.broker->approve(id);
    store.work();
    person.see(u"3 keys unchanged."_s);
    expectKeyStates(person, expected);
    person.checkLayout(u"keys-done"_s);
}

void fillFormForASecret(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    keepTheDefaultStore(person, fixture, visit);
    person.startAfresh();
    BrokerFixture &broker = *fixture.broker;
    PlayedStore store(broker, u"crm"_s, {{u"crm/db"_s, {.keys = keysOfDatabase}}});
    const QString link = u"/new?secret="_s + store.idOf(u"crm/db"_s);
    visit(u"developer"_s, link);
    person.see(u"In Vault · crm · kv · prod"_s);
    person.see(u"Waiting for an agent to look them up."_s);
    store.work();
    person.press(u"Add DB_URL"_s);
    person.see(u"replaced"_s);
    person.expect(u"all('[name=key]')[0].list.options.length === 5 && "_s + hasNoMarkup);
    person.type(u"Value"_s, u"postgres://db"_s);
    person.press(u"Add key"_s);
    person.type(u"Key"_s, u"db-password"_s);
    person.see(u"the same as “DB_PASSWORD”, apart from case"_s);
    person.checkLayout(u"new-keys"_s);
    person.type(u"Value"_s, u"new"_s);
    person.type(u"Reason"_s, u"move"_s);
    person.press(u"Schedule and due date"_s);
    enterDueDate(person, QDate::currentDate().addDays(-1));
    person.press(u"Create request"_s);
    person.see(u"The due date must be after the change takes effect."_s);
    person.see(u"A new key looks similar to an existing one."_s);
    person.checkLayout(u"new-warning"_s);
    const QDate due = QDate::currentDate().addYears(2);
    enterDueDate(person, due);
    person.press(u"Create request"_s);
    person.press(u"Correct…"_s);
    person.press(u"Submit correction"_s);
    person.see(u"Show original request"_s);
    QCOMPARE(
        broker.value("SELECT due_at::date::text FROM access_requests WHERE status = 'pending'"),
        due.toString(Qt::ISODate));

    // Sending does not wait for a preview that never comes.
    person.open(fixture.directUrl + link + u"&action=read&justification=look"_s);
    person.see(u"The secret has 5 keys."_s);
    person.browser.evaluate(uR"(
        const real = fetch;
        window.fetch = (url, options) => url.href.endsWith('/preview') ? new Promise(() => window.waits = true) : real(url, options);)"_s);
    person.type(u"Key"_s, u"NONE"_s);
    person.expect(u"window.waits && !front.querySelector('form').requestSubmit()"_s);
    expectKeyStates(person, u"NONE not in the secret"_s);

    const QString secretId = store.idOf(u"crm/db"_s);
    typeNamesIntoTheForm(person, fixture);

    broker.sql(R"(INSERT INTO roles (name, permissions) VALUES ('blind', '["secret.request"]'))");
    broker.grant(broker.addUser(u"bo"_s, {u"blind"_s}), u"developer"_s,
                 R"({"secret_ref_prefix":"other/"})");
    person.startAfresh();
    visit(u"bo"_s, link);
    person.see(u"The linked secret does not exist, or bo@example.org does not have permission"_s);
    person.open(
        fixture.directUrl +
        u"/new?ref=crm/db&provider=vault&cluster=crm&action=read&key=DB_URL&justification=j"_s);
    person.expect(
        u"performance.getEntriesByType('resource').some(({name}) => name.endsWith('/preview')) "
        "&& !front.querySelector('[aria-busy=true]')"_s);
    person.miss(u"Could not check the keys"_s);
    person.miss(u"DB_USER"_s);
    person.press(u"Create request"_s);
    person.see(u"wants to read 1 key"_s);
    person.expect(u"!front.querySelector('h1 a')"_s);
    QCOMPARE(
        broker.post(u"/api/v1/requests/%1/cancel"_s.arg(newestRequest(broker)), u"bo"_s).status,
        200);
    person.open(fixture.directUrl + u"/secrets/"_s + secretId);
    person.see(u"Secret not found"_s);
}

void workAtThePageOfASecret(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    PlayedStore store(broker, u"pay"_s, {{u"pay/db"_s, {.keys = keysOfDatabase}}});
    const QString page = u"/secrets/"_s + store.idOf(u"pay/db"_s);
    visit(u"developer"_s, page);
    person.see(u"Waiting for an agent to look them up."_s);
    store.work();
    person.see(u"5 keys."_s);
    person.see(u"1 approval from "_s);
    person.miss(u"Set due date…"_s);
    person.expect(hasNoMarkup);
    person.checkLayout(u"secret"_s);
    rotateAndUndo(person, broker, store);

    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
    person.press(u"Read"_s);
    person.press(u"Add DB_USER"_s);
    person.type(u"Reason"_s, u"INC-7: logins fail"_s);
    person.select(u"Access"_s, u"1 hour from the first reveal"_s);
    person.press(u"Create request"_s);
    expectKeyStates(person, u"DB_USER"_s);
    QVERIFY(!QTest::currentTestFailed());
    broker.approve(newestRequest(broker));
    broker.sql("UPDATE workflow_definitions SET max_access_seconds = 0");
    store.work();
    person.press(u"Reveal DB_USER"_s);
    person.see(u"Access ends in "_s);

    person.startAfresh();
    visit(u"admin"_s, u"/new"_s);
    person.press(u"Secrets"_s);
    person.press(u"pay:pay/db"_s);
    person.expect(u"/Active access\\s+Sven Okafor[^]*Access ends in /.test(front.innerText)"_s);
    person.see(u"Sven Okafor saw “DB_USER”."_s);
    person.expect(u"!reach(all('.history .below')[0]).hidden && "_s + hasNoMarkup);
    person.checkLayout(u"secret-history"_s);
    person.press(u"Reads"_s);
    person.miss(u"undid a change"_s);
    person.see(u"Sven Okafor saw “DB_USER”."_s);
    person.press(u"Changes"_s);
    person.miss(u"Sven Okafor saw “"_s);
    person.see(u"undid a change"_s);
    editDueDateAndWatch(person, store);
    person.press(u"Change"_s);
    person.see(u"In Vault · pay · kv · prod"_s);
}

void searchSecrets(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    BrokerFixture &broker = *fixture.broker;
    std::map<QString, PlayedStore::Secret> secrets{{u"ads/api"_s, {.keys = {keyWithMarkup}}}};
    for (int number = 1; number < 1000; ++number)
        secrets[u"ads/api"_s].keys.append(u"TOKEN_%1"_s.arg(number));
    for (int number = 10; number < 120; ++number)
        secrets[u"ads/service-%1"_s.arg(number)] = {};
    PlayedStore store(broker, u"ads"_s, secrets);
    ++store.secrets.at(u"ads/service-11"_s).version;
    store.secrets.erase(u"ads/service-13"_s);
    store.discover();
    for (const auto &[number, days] : {std::pair(10, -2), std::pair(12, 12), std::pair(14, 400)}) {
        const QString id = store.idOf(u"ads/service-%1"_s.arg(number));
        const QByteArray day = QDate::currentDate().addDays(days).toString(Qt::ISODate).toLatin1();
        QCOMPARE(broker
                     .call("PUT", u"/api/v1/secrets/%1/due"_s.arg(id), u"admin"_s,
                           R"({"due_at":")" + day + R"(T00:00:00Z"})")
                     .status,
                 200);
    }
    broker.grant(broker.addUser(u"dana"_s), u"developer"_s, R"({"secret_ref_prefix":"ads/"})");
    visit(u"dana"_s, u"/"_s);
    person.see(u"100 of 111 secrets"_s);
    person.expect(u"/ads.service-10\\s+[123] days? overdue/.test(front.innerText)"_s);
    person.expect(u"/ads.service-11\\s+changed outside/.test(front.innerText)"_s);
    person.expect(u"/ads.service-12\\s+due in 1[123] days/.test(front.innerText)"_s);
    person.expect(u"/changed (at least .* ago|just now or earlier)/.test(front.innerText)"_s);
    person.checkLayout(u"secrets"_s);
    person.press(u"Show more secrets"_s);
    person.see(u"ads/service-99"_s);
    for (const auto &[filter, numbers] :
         {std::pair(u"Due"_s, u"10,12"_s), std::pair(u"Changed outside"_s, u"11,13"_s)}) {
        person.press(filter);
        person.expect(
            u"all('.row strong').map((each) => each.innerText.slice(-2)).join() === '%1'"_s.arg(
                numbers));
    }
    person.press(u"All"_s);
    person.press(u"ads:ads/api"_s);
    person.see(u"Waiting for an agent to look them up."_s);
    store.work();
    person.see(u"Show all 1000 keys"_s);
    person.checkLayout(u"secret-many-keys"_s);
    person.press(u"Show all 1000 keys"_s);
    person.see(u"TOKEN_999"_s);
    person.press(u"Secrets"_s);
    person.type(u"Search by name or key"_s, u"<img"_s);
    person.see(u"Keys: "_s + keyWithMarkup);
    person.expect(hasNoMarkup);
    person.checkLayout(u"secrets-search"_s);
    person.press(u"ads:ads/api"_s);
    person.see(u"History"_s);
    person.browser.evaluate(u"history.back()"_s);
    person.see(u"Keys: "_s + keyWithMarkup);
    person.type(u"Search by name or key"_s, u"shop"_s);
    person.see(u"No matching secrets."_s);
    person.press(u"Mine"_s);
    person.browser.evaluate(u"location.reload()"_s);
    person.see(u"You have no requests yet."_s);

    for (const auto &[path, text] :
         {std::pair(u"/secrets?search=service-2"_s, u"10 secrets"_s),
          std::pair(QString(u"/secrets/"_s + store.idOf(u"ads/api"_s)), u"1000 keys."_s)}) {
        person.startAfresh();
        fixture.provider.behave(
            {.person = {{u"sub"_s, u"eli"_s}, {u"email"_s, u"eli@example.org"_s}}});
        person.open(fixture.publicUrl + path);
        person.press(u"Sign in with Example Corp"_s);
        person.see(u"Account"_s);
        if (path.contains(u'?')) {
            person.see(u"You do not have permission to list secrets."_s);
            broker.grant(broker.idOf(u"eli"_s), u"developer"_s, R"({"secret_ref_prefix":"ads/"})");
            person.browser.evaluate(u"location.reload()"_s);
        }
        person.see(text);
    }
}

} // namespace sb::test
