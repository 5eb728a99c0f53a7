// A pending change shows the values of its plain keys to its requester and approvers, and never
// makes a hidden value visible without a warning.
#include "tests/server/requests/confirm/decision_broker.h"
#include "tests/support/broker/metric_value.h"

#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;
using test::Reply;
using test::textsOf;

namespace {

const QString exposure = u"exposes_hidden_value"_s;
const QString timeout = u"TIMEOUT"_s;
const QString url = u"URL"_s;
const QString password = u"PASSWORD"_s;
const QJsonObject kept{{u"keep"_s, true}};
const QJsonObject removed{{u"remove"_s, true}};

QJsonObject patch(const QString &ref, const QJsonObject &values, const QJsonObject &more = {})
{
    QJsonObject body = test::SecretFixture::patchOf(ref, {}, {{u"key_values"_s, values}});
    for (const QString &name : more.keys())
        body.insert(name, more[name]);
    return body;
}

/// Returns an agent's report of a secret with these plain values, and a password.
QJsonObject reportOf(int version, const QJsonObject &values)
{
    QJsonArray entries;
    for (const QString &key : values.keys())
        entries.append(
            QJsonObject{{u"key_name"_s, key},
                        {u"text"_s, values[key].toVariant().toString()},
                        {u"type"_s, values[key].isDouble() ? u"number"_s : u"string"_s}});
    QJsonObject secret = test::secretWith(version, values.keys() << password);
    secret.insert(u"plain_values"_s, entries);
    return secret;
}

/// Returns each key with what a client would show for it, sorted by key.
QStringList rowsOf(const QJsonValue &request)
{
    QStringList rows;
    for (const QJsonValue key : request[u"key_changes"][u"keys"].toArray())
        rows.append(key[u"key_name"].toString() + u' ' +
                    key[u"value_text"].toString(key[u"state"].toString()));
    rows.sort();
    return rows;
}

QString summaryOf(const QJsonValue &request)
{
    return request[u"key_changes"][u"summary_text"].toString();
}

bool warnsOfExposure(const QJsonValue &warned)
{
    return textsOf(warned[u"warnings"]).contains(exposure);
}

} // namespace

class TestPlainChanges : public QObject
{
    Q_OBJECT

    std::unique_ptr<DecisionBroker> m_broker;
    std::unique_ptr<test::PlayedAgent> m_agent;
    const QString m_blind = u"blind"_s;

    void list(const QStringList &keys)
    {
        m_broker->sql("UPDATE workflow_definitions SET plain_keys = to_jsonb('{" +
                      keys.join(u',').toLatin1() + "}'::text[])");
    }

    /// Runs a change that gives the secret these values in `version`, and returns its ID.
    QString write(const QString &ref, int version, const QJsonObject &values)
    {
        return m_broker->change(*m_agent, test::SecretFixture::patchOf(ref, values.keys()),
                                reportOf(version - 1, values), reportOf(version, values));
    }

    QString submit(const QString &ref, const QJsonObject &values, const QJsonObject &more = {})
    {
        return m_broker->submitId(patch(ref, values, more));
    }

    QStringList rows(const QString &id, const QString &who = approver)
    {
        return rowsOf(m_broker->request(id, who));
    }

    int copiesOf(const QString &id)
    {
        return m_broker->count("secret_wraps WHERE plain_value IS NOT NULL AND request_id = '" +
                               id.toLatin1() + "'");
    }

    QString detailsOfClaim(const QString &id)
    {
        return m_broker->value("SELECT metadata FROM audit_events WHERE action = 'job.claim' AND "
                               "correlation_id = '" +
                               id.toLatin1() + "'");
    }

    QJsonValue undoPreview(const QString &id)
    {
        return m_broker->read(u"/requests/%1/undo"_s.arg(id), developer);
    }

    QString undo(const QString &id)
    {
        return successOf(m_broker->act(u"undo"_s, id, developer, {{u"justification"_s, u"x"_s}}))
            .value(u"id")
            .toString();
    }

    QJsonObject previewDraft(const QJsonObject &draft, const QString &who = developer)
    {
        QJsonObject body = draft;
        body.insert(u"target_provider_type"_s, u"vault"_s);
        return successOf(m_broker->send("POST", u"/requests/preview"_s, body, who));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<DecisionBroker>();
        m_agent = std::make_unique<test::PlayedAgent>(
            *m_broker, test::servedVault(u"eu"_s, u"secret"_s),
            test::PlayedAgent::allAbilities() << u"types"_s << u"delete"_s);
        m_broker->sql(R"(INSERT INTO roles (name, permissions)
                         VALUES ('blind', '["secret.request"]'),
                                ('reader', '["secret.list", "request.read_all"]'))");
        m_broker->addUser(m_blind, {m_blind});
        m_broker->addUser(u"reader"_s, {u"reader"_s});
    }

    void init() { list({timeout, url, u"NEW"_s, u"OLD"_s, u"SAME"_s}); }

    void cleanupTestCase()
    {
        m_agent.reset();
        m_broker.reset();
    }

    void confirmationShowsPlainValuesOnly()
    {
        write(u"dev/all"_s, 2,
              {{timeout, 3000}, {url, u"https://a"_s}, {u"OLD"_s, u"x"_s}, {u"SAME"_s, 1}});
        const QString id = submit(u"dev/all"_s, {{timeout, u"5000"_s},
                                                 {url, u"pg://app:hunter2@db"_s},
                                                 {u"NEW"_s, u" on"_s},
                                                 {u"OLD"_s, removed},
                                                 {u"SAME"_s, u"1"_s},
                                                 {password, u"hunter3"_s}});
        const QStringList expected{u"NEW missing → \" on\""_s, u"OLD x → removed"_s,
                                   u"PASSWORD replaced"_s,     u"SAME 1 (unchanged)"_s,
                                   u"TIMEOUT 3000 → 5000"_s,   u"URL https://a → hidden"_s};

        const Reply preview = m_broker->tryPreview({id});
        const QJsonValue shown = preview.json()[u"items"][0][u"request"];
        QCOMPARE(rowsOf(shown), expected);
        QVERIFY2(summaryOf(shown).endsWith(u"Already up to date: “SAME”."_s),
                 preview.body.constData());
        QVERIFY(preview.body.contains(R"("after":{"text":"5000","type":"number"})"));
        QCOMPARE(preview.body.count("\"is_unchanged\":true"), 1);
        QVERIFY(!preview.body.contains("hunter"));
        for (const QString &who : {developer, approver, m_broker->oncall})
            QCOMPARE(rows(id, who), expected);
        QVERIFY(!m_broker->get(u"/api/v1/requests/"_s + id, u"reader"_s).body.contains("→"));
        QCOMPARE(copiesOf(id), 3);

        successOf(m_broker->cancel(id));
        QCOMPARE(copiesOf(id), 0);
        QCOMPARE(rows(id), QStringList());
    }

    void changedTypeIsNotFolded()
    {
        write(u"dev/typed"_s, 2, {{timeout, 3000}});
        const QJsonObject text{{u"value"_s, u"3000"_s}, {u"type"_s, u"string"_s}};

        QCOMPARE(rows(submit(u"dev/typed"_s, {{timeout, text}})),
                 QStringList{u"TIMEOUT 3000 (number) → 3000 (string)"_s});
    }

    void requesterWithoutListSeesOnlyNewValues()
    {
        write(u"dev/blind"_s, 2, {{timeout, 3000}});
        const QJsonObject body = patch(u"dev/blind"_s, {{timeout, u"3000"_s}, {password, u"p"_s}});
        const QString id = m_broker->submit(body, m_blind).value(u"id").toString();

        const Reply reply = m_broker->get(u"/api/v1/requests/"_s + id, m_blind);
        QCOMPARE(rowsOf(reply.json()), (QStringList{u"PASSWORD set"_s, u"TIMEOUT set to 3000"_s}));
        for (const char *hint : {"\"before\"", "unchanged\":true", "up to date", "number"})
            QVERIFY2(!reply.body.contains(hint), hint);
    }

    void storedResponsesHaveNoValues()
    {
        const Reply made = m_broker->trySubmit(patch(u"strict/replay"_s, {{url, u"marker"_s}}));
        const QString id = successOf(made).value(u"id").toString();
        QCOMPARE(rows(id), QStringList{u"URL unknown → marker"_s});

        const Reply decided = m_broker->decide(u"approve"_s, {id});
        QCOMPARE(m_broker->statusOf(id), u"pending"_s);
        for (const Reply &reply : {made, decided})
            QVERIFY2(reply.status < 300 && !reply.body.contains("marker"), reply.body.constData());
        QVERIFY(!m_broker->get(u"/api/v1/requests?with_summary=true"_s, colleague)
                     .body.contains("marker"));
    }

    void unknownValueIsNamedAndLookedUp()
    {
        list({});
        write(u"dev/unknown"_s, 2, {{timeout, 3000}});
        list({timeout});
        const QString id = submit(u"dev/unknown"_s, {{timeout, u"3000"_s}});
        m_broker->sql("DELETE FROM sync_jobs WHERE is_automatic");

        const QJsonValue shown = m_broker->request(id);
        QCOMPARE(rowsOf(shown), QStringList{u"TIMEOUT unknown → 3000"_s});
        QVERIFY(summaryOf(shown).endsWith(u"The current value of “TIMEOUT” is unknown."_s));
        QVERIFY(shown[u"key_changes"][u"is_refreshing"].toBool());

        m_agent->complete(m_agent->claim(), {{u"secret"_s, reportOf(2, {{timeout, 3000}})}});
        QCOMPARE(rows(id), QStringList{u"TIMEOUT 3000 (unchanged)"_s});
    }

    void oldValueIsReadAgainBeforeItIsFolded()
    {
        const QJsonObject values{{timeout, 3000}, {url, u"a"_s}};
        write(u"dev/old"_s, 2, values);
        const QString id = submit(u"dev/old"_s, {{timeout, u"3000"_s}, {url, u"b"_s}});
        const auto age = [&] {
            m_broker->sql("DELETE FROM sync_jobs WHERE is_automatic; UPDATE secrets SET "
                          "keys_read_at = keys_read_at - interval '61 seconds'");
        };
        const QStringList folded{u"TIMEOUT 3000 (unchanged)"_s, u"URL a → b"_s};
        const QStringList unfolded{u"TIMEOUT 3000 → 3000"_s, u"URL a → b"_s};
        const QJsonObject first = m_broker->preview({id});
        const auto expect = [&](const QStringList &expected, bool isRefreshing) {
            const QJsonObject preview = m_broker->preview({id}, seeing(first));
            QCOMPARE(rowsOf(preview[u"items"][0][u"request"]), expected);
            QCOMPARE(preview[u"is_refreshing"].toBool(), isRefreshing);
            QCOMPARE(preview[u"update_text"].toString(), QString());
        };

        age();
        expect(unfolded, true);
        m_agent->complete(m_agent->claim(), {{u"secret"_s, reportOf(2, values)}});
        expect(folded, false);

        // A lookup without a result isn't repeated, or clients would poll forever.
        age();
        expect(unfolded, true);
        m_agent->complete(m_agent->claim());
        expect(unfolded, false);
        QCOMPARE(m_broker->decide(u"approve"_s, {id}, approver, seeing(first)).status, 200);
        m_agent->write(m_agent->claim(u"patch"_s), reportOf(2, values), reportOf(3, values));
    }

    void setTakesOneLookup()
    {
        const auto leaveOneLookup = [&] {
            m_broker->sql("DELETE FROM sync_jobs WHERE is_automatic; INSERT INTO call_rates "
                          "(subject, full_again_at) SELECT 'inspect:' || id, now() + interval '59 "
                          "seconds' FROM users ON CONFLICT (subject) DO UPDATE SET full_again_at = "
                          "excluded.full_again_at");
        };
        const auto reset = qScopeGuard(
            [&] { m_broker->sql("DELETE FROM call_rates WHERE subject ^@ 'inspect:'"); });
        constexpr int size = 8;
        QJsonArray members;
        for (int at = 0; at < size; ++at)
            members.append(patch(u"dev/lookup/%1"_s.arg(at), {{timeout, u"1"_s}}));

        leaveOneLookup();
        const QString setId = m_broker->submitMembers(members).first();
        QCOMPARE(m_broker->count("sync_jobs WHERE is_automatic"), size);

        leaveOneLookup();
        const QJsonObject preview = m_broker->preview({setId}, {{u"include"_s, u"set"_s}});
        QCOMPARE(m_broker->count("sync_jobs WHERE is_automatic"), size);
        QVERIFY(preview[u"is_refreshing"].toBool());
    }

    void competingChangeMakesCurrentValueUncertain()
    {
        write(u"dev/rivals"_s, 2, {{timeout, 3000}});
        submit(u"dev/rivals"_s, {{timeout, u"1"_s}});

        QCOMPARE(rows(submit(u"dev/rivals"_s, {{timeout, u"3000"_s}})),
                 QStringList{u"TIMEOUT 3000 (may change) → 3000"_s});
    }

    void newValueOrVisibilityStopsConfirmation()
    {
        write(u"dev/seen"_s, 2, {{timeout, 3000}});
        const QString id = submit(u"dev/seen"_s, {{timeout, u"5000"_s}});
        const QJsonObject first = m_broker->preview({id});

        // Keep the version, so that no warning about an outside change appears.
        m_broker->sql("DELETE FROM sync_jobs WHERE is_automatic");
        m_broker->inspect(*m_agent, m_broker->secretId(u"dev/seen"_s),
                          reportOf(2, {{timeout, 4000}}));
        QVERIFY(isUnseen(m_broker->decide(u"approve"_s, {id}, approver, seeing(first))));
        const QJsonObject second = m_broker->preview({id}, seeing(first));
        QCOMPARE(second.value(u"update_text").toString(), u"The values to review have changed."_s);
        QCOMPARE(itemIds(second, u"has_update"_s), QStringList{id});

        list({});
        QCOMPARE(rows(id), QStringList{u"TIMEOUT replaced"_s});
        QVERIFY(isUnseen(m_broker->decide(u"approve"_s, {id}, approver, seeing(second))));

        list({timeout});
        QCOMPARE(m_broker->decide(u"approve"_s, {id}, approver, seeing(second)).status, 200);
        m_agent->write(m_agent->claim(u"patch"_s), reportOf(2, {}), reportOf(3, {}));
    }

    void keyListedAfterSubmissionStaysHiddenAndWarns()
    {
        write(u"dev/late"_s, 2, {{timeout, 3000}});
        list({});
        const QString id = submit(u"dev/late"_s, {{timeout, u"hunter2"_s}});
        const QJsonObject before = m_broker->preview({id});
        list({timeout});

        QCOMPARE(rows(id), QStringList{u"TIMEOUT replaced"_s});
        QCOMPARE(ofConcerns(m_broker->preview({id}), u"text"_s, u"stops_scripts"_s),
                 QStringList{u"“TIMEOUT” is a plain key, but will get a value that has been hidden "
                             u"until now. Anyone who can list this secret and request or approve "
                             u"access to it will see it without an approval."_s});
        QVERIFY(isUnseen(m_broker->decide(u"approve"_s, {id}, approver, seeing(before))));
        const QJsonObject sawNothing{{u"seen_warnings"_s, QJsonArray()}};
        QCOMPARE(m_broker->act(u"approve"_s, id, approver, sawNothing).status, 412);
        const QJsonValue listed = m_broker->read(
            u"/requests?with_summary=true&id_prefix="_s + id.first(8), approver)[0][u"summary"];
        QVERIFY(eachOf(listed[u"tags"], u"text"_s).contains(u"exposes a value"_s));
        QVERIFY(!listed[u"is_routine"].toBool());
    }

    void correctionKeepsPlainCopiesButGainsNone()
    {
        write(u"dev/fix"_s, 2, {{timeout, 3000}, {url, u"a"_s}});
        list({timeout});
        const QString first = submit(u"dev/fix"_s, {{timeout, u"5000"_s}, {url, u"b"_s}});
        list({timeout, url});

        const QString second =
            submit(u"dev/fix"_s, {{timeout, kept}, {url, kept}}, {{u"corrects_id"_s, first}});
        QCOMPARE(rows(second), (QStringList{u"TIMEOUT 3000 → 5000"_s, u"URL replaced"_s}));
        QCOMPARE(copiesOf(second), 1);
        QVERIFY(warnsOfExposure(m_broker->request(second)));

        const QString third =
            submit(u"dev/fix"_s, {{timeout, kept}, {url, u"c"_s}}, {{u"corrects_id"_s, second}});
        QCOMPARE(rows(third), (QStringList{u"TIMEOUT 3000 → 5000"_s, u"URL a → c"_s}));
        QVERIFY(!warnsOfExposure(m_broker->request(third)));
    }

    void copyOfHiddenKeyStaysHiddenAndWarns()
    {
        const QString read =
            m_broker->submitApproved(test::SecretFixture::readOf(u"dev/source"_s, {password, url}));
        const QJsonObject job = m_agent->claim(u"read"_s);
        for (const QString &key : {password, url})
            m_agent->sendValue(job, key);
        m_agent->complete(job);
        const auto copyOf = [&](const QString &key) {
            const QString id =
                m_broker->value("SELECT id FROM secret_wraps WHERE request_id = '" +
                                read.toLatin1() + "' AND key_name = '" + key.toLatin1() + "'");
            successOf(m_broker->act(u"wraps/%1/consume"_s.arg(id), read, developer));
            return QJsonObject{
                {u"value"_s, key.toLower()}, {u"type"_s, u"string"_s}, {u"copy_of"_s, id}};
        };
        const QJsonObject plainCopy = copyOf(url);
        write(u"dev/copy"_s, 2, {{timeout, 3000}, {url, u"a"_s}});

        // sbctl sends no type with a copy from another store into Parameter Store.
        QJsonObject hiddenCopy = copyOf(password);
        hiddenCopy.remove(u"type"_s);
        hiddenCopy[u"value"_s] = u"k3Jx9Qw7Lm2Zp8Vt"_s;
        const Reply quoted =
            m_broker->trySubmit(patch(u"dev/copy"_s, {{timeout, hiddenCopy}},
                                      {{u"justification"_s, u"Use k3Jx9Qw7Lm2Zp8Vt"_s}}));
        QCOMPARE(pointerOf(quoted), u"/justification"_s);

        const QString id = submit(u"dev/copy"_s, {{timeout, hiddenCopy}, {url, plainCopy}});
        QCOMPARE(rows(id), (QStringList{u"TIMEOUT replaced"_s, u"URL a → url"_s}));
        QCOMPARE(copiesOf(id), 1);
        const QJsonObject confirmation = m_broker->preview({id});
        QCOMPARE(ofConcerns(confirmation, u"code"_s, u"stops_scripts"_s), QStringList{exposure});
        QVERIFY(
            !warnsOfExposure(m_broker->request(submit(u"dev/plain-copy"_s, {{url, plainCopy}}))));
    }

    void generatedAndAskedValuesAreRefused()
    {
        const QJsonObject generated{{u"generate"_s, QJsonObject{{u"length"_s, 32}}}};
        const QJsonObject asked{{u"ask"_s, QJsonObject{{u"email"_s, u"colleague@example.org"_s}}}};
        for (const QJsonObject &source : {generated, asked}) {
            const Reply reply = m_broker->trySubmit(patch(u"dev/random"_s, {{url, source}}));
            QCOMPARE(pointerOf(reply), u"/key_values/URL"_s);
            QVERIFY2(reply.body.contains("is a plain key"), reply.body.constData());
            successOf(m_broker->trySubmit(patch(u"dev/random"_s, {{password, source}})));
        }
    }

    void reasonMayOnlyContainPlainValues()
    {
        const auto quoting = [&](const QString &key, const QString &value) {
            return m_broker->trySubmit(patch(u"dev/reason"_s, {{key, value}},
                                             {{u"justification"_s, QString(u"use "_s + value)}}));
        };
        QCOMPARE(pointerOf(quoting(password, u"https://a.example"_s)), u"/justification"_s);
        QCOMPARE(pointerOf(quoting(url, u"pg://app:hunter2@db"_s)), u"/justification"_s);
        const QString id = successOf(quoting(url, u"https://a.example"_s)).value(u"id").toString();
        const auto isShared = [&](const QString &request) {
            return m_broker->count("access_requests WHERE shares_reason AND id = '" +
                                   request.toLatin1() + "'") == 1;
        };
        QVERIFY(isShared(id));

        list({});
        QVERIFY(!isShared(
            submit(u"dev/reason"_s, {{url, kept}},
                   {{u"corrects_id"_s, id}, {u"justification"_s, u"use https://a.example"_s}})));
    }

    void undoShowsCurrentValueAndWhoseChangeItReverts()
    {
        const QString change = write(u"dev/undo"_s, 2, {{timeout, 3000}});
        QVERIFY(!warnsOfExposure(undoPreview(change)));
        QCOMPARE(detailsOfClaim(change), u"{}"_s);

        const QJsonObject preview = m_broker->preview({undo(change)});
        const QJsonValue shown = preview[u"items"][0][u"request"];
        QCOMPARE(rowsOf(shown), QStringList{u"TIMEOUT 3000 → earlier value"_s});
        QVERIFY(!warnsOfExposure(shown));
        const qsizetype at = eachOf(preview[u"details"], u"label"_s).indexOf(u"Reverts"_s);
        const QString reverted = eachOf(preview[u"details"], u"text"_s).value(at);
        QVERIFY2(reverted.startsWith(u"A change by developer"_s), qPrintable(reverted));
    }

    void undoOfChangeToHiddenKeyWarns()
    {
        list({});
        const QString change = write(u"dev/exposed"_s, 2, {{timeout, 3000}});
        list({url});
        QVERIFY(!warnsOfExposure(undoPreview(change)));
        list({timeout});

        const QJsonValue preview = undoPreview(change);
        QVERIFY(warnsOfExposure(preview));
        QVERIFY(preview[u"exposure_text"].toString().contains(u"Anyone who can list"_s));
        const QJsonObject confirmation = m_broker->preview({undo(change)});
        QCOMPARE(ofConcerns(confirmation, u"code"_s, u"stops_scripts"_s), QStringList{exposure});
    }

    void undoWarnsOfKeyThatWasHiddenAtTheWrite()
    {
        for (const QStringList &stillListed : {QStringList(), QStringList{url}}) {
            const QJsonObject values{{timeout, u"1"_s}, {url, u"a"_s}};
            const QString id = m_broker->submitApproved(
                patch(u"dev/relisted%1"_s.arg(stillListed.size()), values));
            list(stillListed);
            m_agent->write(m_agent->claim(u"patch"_s), reportOf(1, values), reportOf(2, values));
            list({timeout, url});

            const QString text = undoPreview(id)[u"exposure_text"].toString();
            QVERIFY(text.contains(timeout));
            QCOMPARE(text.contains(url), stillListed.isEmpty());
            QCOMPARE(detailsOfClaim(id), stillListed.isEmpty()
                                             ? uR"({"hidden_keys": ["TIMEOUT", "URL"]})"_s
                                             : uR"({"hidden_keys": ["TIMEOUT"]})"_s);
            QVERIFY(warnsOfExposure(m_broker->request(undo(id))));
        }
    }

    void restoreWarnsOfKeysListedSinceDeletion()
    {
        m_agent->discover({{u"dev/gone"_s, 7}});
        QJsonObject body = patch(u"dev/gone"_s, {}, {{u"deletes_secret"_s, true}});
        body.remove(u"key_values");
        const QString id = m_broker->submitId(body);
        m_broker->update(id, "status = 'executed', finished_at = now(), version_before = '7'");
        m_broker->sql("UPDATE secrets SET status = 'missing' WHERE secret_ref = 'dev/gone'");
        QVERIFY(!warnsOfExposure(undoPreview(id)));

        list({password});
        QVERIFY(warnsOfExposure(undoPreview(id)));
        QVERIFY(warnsOfExposure(m_broker->request(undo(id))));
    }

    void previewNamesPlainKeys()
    {
        write(u"dev/draft"_s, 2, {{timeout, 3000}});
        const QJsonObject read{{u"type"_s, u"read"_s}, {u"target_secret_ref"_s, u"dev/draft"_s}};
        const QJsonObject change{{u"type"_s, u"patch"_s},
                                 {u"target_secret_ref"_s, u"dev/absent"_s},
                                 {u"target_keys"_s, QJsonArray{url, password}}};

        QCOMPARE(textsOf(previewDraft(read).value(u"plain_keys")), QStringList{timeout});
        QCOMPARE(previewDraft(change).value(u"plain_text").toString(),
                 u"“URL” is a plain key. Anyone who can list this secret and request or approve "
                 u"access to it can see its value without an approval."_s);
        QVERIFY(!previewDraft(change, u"reader"_s).contains(u"plain_keys"));
    }

    void setsTakeConstantNumberOfExtraStatements()
    {
        const auto extraStatements = [&](int size) {
            list({timeout});
            QJsonArray members;
            for (int at = 0; at < size; ++at)
                members.append(patch(u"dev/set%1/%2"_s.arg(size).arg(at), {{timeout, u"1"_s}}));
            const QString setId = m_broker->submitMembers(members).first();
            const auto measure = [&](const QString &expected) {
                const int before = test::statementsOf(*m_broker);
                const QJsonValue listed = m_broker->members(setId, approver).last();
                const QJsonValue items =
                    m_broker->preview({setId}, {{u"include"_s, u"set"_s}}).value(u"items");
                if (rowsOf(listed).join(u' ') != expected ||
                    rowsOf(items[size - 1][u"request"]).join(u' ') != expected)
                    qFatal("expected the row “%s”", qPrintable(expected));
                return test::statementsOf(*m_broker) - before;
            };
            const QString row = u"TIMEOUT unknown → 1"_s;
            // The first calls also prepare their statements.
            measure(row);
            const int withValues = measure(row);
            list({});
            return withValues - measure({});
        };
        const int forTwo = extraStatements(2);
        QVERIFY(forTwo > 0);
        QCOMPARE(extraStatements(12), forTwo);
    }

    void singleValueIsMatchedByItsName()
    {
        const QString store = u"aws-params"_s;
        const test::PlayedAgent agent(*m_broker,
                                      {{u"provider_type"_s, store}, {u"cluster_name"_s, store}},
                                      QStringList{u"versions"_s});
        const auto rowsFor = [&](const QString &ref, const QString &value) {
            return rows(submit(ref, {{u"value"_s, value}}, {{u"target_provider_type"_s, store}}));
        };

        QCOMPARE(rowsFor(u"/a/timeout"_s, u"5"_s), QStringList{u"value unknown → 5"_s});
        QCOMPARE(rowsFor(u"/b/timeout"_s, uR"({"PASSWORD": "x"})"_s),
                 QStringList{u"value unknown → hidden"_s});
        QCOMPARE(rowsFor(u"/a/password"_s, u"5"_s), QStringList());
        // In Vault, `value` is a key like any other.
        QCOMPARE(rows(submit(u"dev/timeout"_s, {{u"value"_s, u"5"_s}})), QStringList());
    }

    void summaryOfSingleValueNamesNoKey()
    {
        const QString store = u"aws-params"_s;
        test::PlayedAgent agent(*m_broker,
                                {{u"provider_type"_s, store}, {u"cluster_name"_s, store}},
                                QStringList{u"versions"_s});
        const auto changeTo = [&](const QString &value) {
            return patch(u"/c/timeout"_s, {{u"value"_s, value}},
                         {{u"target_provider_type"_s, store}});
        };
        const auto summaryFor = [&](const QString &value) {
            const QString id = m_broker->submitId(changeTo(value));
            const QString summary = summaryOf(m_broker->request(id));
            successOf(m_broker->cancel(id));
            return summary;
        };
        QVERIFY(summaryFor(u"5"_s).endsWith(u"Its current value is unknown."_s));

        QJsonObject report = reportOf(2, {{u"value"_s, u"5"_s}});
        report.insert(u"keys"_s, QJsonArray{u"value"_s});
        report.insert(u"form"_s, u"text"_s);
        m_broker->change(agent, changeTo(u"5"_s), test::noSecret(), report);
        QVERIFY(summaryFor(u"5"_s).endsWith(u"The secret already has this value."_s));
        const QString summary = summaryFor(u"6"_s);
        QVERIFY2(!summary.contains(u"already") && !summary.contains(u"unknown"),
                 qPrintable(summary));
    }
};

QTEST_GUILESS_MAIN(TestPlainChanges)
#include "tst_plain_changes.moc"
