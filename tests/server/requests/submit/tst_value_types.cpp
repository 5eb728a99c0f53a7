// The types that a change specifies for its values: how they're validated, which agents get the
// job, and who may create an unencrypted parameter.
#include "server/maintenance/archive_repository.h"
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;

namespace {

const QString parameters = u"aws-params"_s;
const QString plain = u"unencrypted_string"_s;
const QString list = u"unencrypted_string_list"_s;
const QString unencryptedWarning = u"creates_unencrypted"_s;

QJsonObject storeOfType(const QString &type)
{
    return {{u"provider_type"_s, type}, {u"cluster_name"_s, type}};
}

QStringList withTypes()
{
    return PlayedAgent::allAbilities() << u"types"_s;
}

QJsonObject typed(const QString &value, const QString &type, const QString &copyOf = {})
{
    QJsonObject object{{u"value"_s, value}, {u"type"_s, type}};
    if (!copyOf.isEmpty())
        object.insert(u"copy_of"_s, copyOf);
    return object;
}

QJsonObject changeOf(const QString &store, const QJsonObject &values, QJsonObject more = {})
{
    more.insert(u"target_provider_type"_s, store);
    more.insert(u"target_secret_ref"_s, store == parameters    ? u"/shop/new"_s
                                        : store == u"azure-kv" ? u"new"_s
                                                               : u"shop/new"_s);
    more.insert(u"justification"_s, u"because"_s);
    more.insert(u"key_values"_s, values);
    return more;
}

/// Returns e.g. `A:number B:` for a job.
QString typesIn(const QJsonObject &job)
{
    QStringList types;
    for (const QJsonValue wrap : job["payload"_L1]["wraps"_L1].toArray())
        types.append(wrap["key_name"_L1].toString() + u':' + wrap["type"_L1].toString());
    types.sort();
    return types.join(u' ');
}

QString idIn(const QJsonObject &object)
{
    return object["id"_L1].toString();
}

/// A server with an agent for Parameter Store.
struct ParameterSite : SecretFixture
{
    PlayedAgent agent{*this, storeOfType(parameters), withTypes()};

    /// Reads the value `v` of this type for `developer`, and returns its wrap's ID.
    QString wrapOf(const QString &type, bool isRevealed = true)
    {
        QJsonObject body = readOf(u"/shop/old"_s, {u"value"_s});
        body.insert(u"target_provider_type"_s, parameters);
        const QString id = submitApproved(body);
        const QJsonObject job = agent.claim(u"read"_s);
        agent.sendValue(job, u"value"_s);
        agent.complete(job);
        const QByteArray ofRead = " WHERE request_id = '" + id.toUtf8() + '\'';
        QString wrap = value("SELECT id FROM secret_wraps" + ofRead);
        if (isRevealed)
            send("POST", u"/requests/%1/wraps/%2/consume"_s.arg(id, wrap), {}, u"developer"_s);
        sql("UPDATE secret_wraps SET value_type = '" + type.toUtf8() + '\'' + ofRead);
        return wrap;
    }

    QJsonObject copyOf(const QString &type)
    {
        return changeOf(parameters, {{u"value"_s, typed(u"v"_s, type, wrapOf(type))}});
    }

    bool warns(const QString &id)
    {
        return test::textsOf(request(id)["warnings"_L1]).contains(unencryptedWarning);
    }
};

} // namespace

class TestValueTypes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void valueMustMatchItsType()
    {
        SecretFixture fixture;
        const auto isAccepted = [&](const QJsonObject &value, const QString &store = u"file"_s) {
            const test::Reply reply = fixture.trySubmit(changeOf(store, {{u"K"_s, value}}));
            if (reply.status != 201 &&
                (reply.status / 100 != 4 || !reply.body.contains("/key_values/K") ||
                 reply.body.contains("canary")))
                qFatal("%d %s", reply.status, reply.body.constData());
            return reply.status == 201;
        };
        QVERIFY(isAccepted(typed(u"-1.10E3"_s, u"number"_s)));
        QVERIFY(isAccepted(typed(u" [1, {}]\n"_s, u"array"_s)));
        QVERIFY(isAccepted(typed({}, u"string"_s)));
        for (const QString &value : {u""_s, u"007"_s, u"5 "_s, u"true"_s, uR"(5,"canary":6)"_s})
            QVERIFY2(!isAccepted(typed(value, u"number"_s)), qPrintable(value));
        QVERIFY(!isAccepted(typed(uR"({"canary":)"_s, u"object"_s)));
        QVERIFY(!isAccepted(typed(u"5"_s, u"canary"_s)));
        QVERIFY(!isAccepted({{u"value"_s, u"5"_s}}));
        QVERIFY(!isAccepted({{u"value"_s, 5}, {u"type"_s, u"number"_s}}));
        QVERIFY(!isAccepted({{u"value"_s, u"5"_s}, {u"type"_s, u"number"_s}, {u"keep"_s, true}}));

        for (const QString &rounded :
             {u"[9007199254740993]"_s, uR"([{"a":"\"","b":-0.12345678901234567890}])"_s}) {
            QVERIFY(isAccepted(typed(rounded, u"array"_s)));
            QVERIFY2(!isAccepted(typed(rounded, u"array"_s), u"vault"_s), qPrintable(rounded));
        }
        QVERIFY(isAccepted(
            typed(uR"([0,-0.0,100,1.10,0.001,1E300,9007199254740992,"\"9007199254740993"])"_s,
                  u"array"_s),
            u"vault"_s));
    }

    void jobNeedsTheAbilityOnlyIfATypeMatters_data()
    {
        QTest::addColumn<QString>("store");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QJsonObject>("value");
        QTest::addColumn<QString>("inJob");
        const QString vault = u"vault"_s;
        const QString key = u"K"_s;
        const QJsonObject number = typed(u"587"_s, u"number"_s);
        QTest::newRow("number") << vault << key << number << u"number"_s;
        QTest::newRow("digits") << vault << key << typed(u"587"_s, u"string"_s) << u"string"_s;
        QTest::newRow("text") << vault << key << typed(u"abc"_s, u"string"_s) << QString();
        QTest::newRow("parameter") << vault << key << typed(u"587"_s, plain) << u"string"_s;
        QTest::newRow("list parameter") << vault << key << typed(u"a,b"_s, list) << QString();
        QTest::newRow("Kubernetes") << u"kubernetes"_s << key << number << QString();
        QTest::newRow("key in Azure") << u"azure-kv"_s << key << number << u"number"_s;
        QTest::newRow("whole secret") << u"azure-kv"_s << u"value"_s << number << QString();
    }

    void jobNeedsTheAbilityOnlyIfATypeMatters()
    {
        QFETCH(const QString, store);
        QFETCH(const QString, key);
        QFETCH(const QJsonObject, value);
        QFETCH(const QString, inJob);
        SecretFixture fixture;
        PlayedAgent older(fixture, storeOfType(store));
        const QString id = fixture.submitApproved(changeOf(store, {{key, value}}));
        const auto warns = [&] {
            return test::textsOf(fixture.request(id)["warnings"_L1])
                .contains(u"no_agent_for_types"_s);
        };
        QCOMPARE(warns(), !inJob.isEmpty());
        QVERIFY(!test::jsonText(fixture.request(id)).contains("value_types"));
        if (inJob.isEmpty()) {
            QCOMPARE(typesIn(older.claim(u"patch"_s)), QString(key + u':'));
            return;
        }
        for (QJsonObject job = older.claim(); !job.isEmpty(); job = older.claim())
            QCOMPARE(job["job_type"_L1].toString(), u"discover"_s);
        PlayedAgent newer(fixture, storeOfType(store), withTypes());
        QVERIFY(!warns());
        QCOMPARE(typesIn(newer.claim(u"patch"_s)), QString(key + u':' + inJob));
    }

    void correctionKeepsTheTypesOfKeptValues()
    {
        SecretFixture fixture;
        PlayedAgent agent(fixture, storeOfType(u"vault"_s), withTypes());
        const QJsonObject flag = typed(u"false"_s, u"boolean"_s);
        const QString first =
            idIn(fixture.submit(changeOf(u"vault"_s, {{u"A"_s, flag}, {u"B"_s, flag}})));
        fixture.submitApproved(changeOf(u"vault"_s,
                                        {{u"A"_s, QJsonObject{{u"keep"_s, true}}},
                                         {u"B"_s, u"true"_s},
                                         {u"C"_s, typed(u"null"_s, u"null"_s)}},
                                        {{u"corrects_id"_s, first}}));
        QCOMPARE(typesIn(agent.claim(u"patch"_s)), u"A:boolean B: C:null"_s);
    }

    void unencryptedParameterMustBeACopy()
    {
        ParameterSite site;
        site.addUser(u"colleague"_s, {u"developer"_s});
        const QString wrap = site.wrapOf(plain);
        const auto isRefused = [&](const QJsonObject &values, const QString &who = u"developer"_s) {
            const test::Reply reply = site.trySubmit(changeOf(parameters, values), who);
            return reply.status / 100 == 4 && reply.body.contains("only be created as a copy");
        };
        const QJsonObject copied = typed(u"v"_s, plain, wrap);
        for (const QJsonObject &value :
             {typed(u"v"_s, plain), typed(u"v"_s, list, wrap), typed(u"other"_s, plain, wrap),
              typed(u"v"_s, plain, QUuid::createUuid().toString(QUuid::WithoutBraces)),
              typed(u"v"_s, plain, site.wrapOf(u"string"_s)),
              typed(u"v"_s, plain, site.wrapOf(plain, false))})
            QVERIFY2(isRefused({{u"value"_s, value}}), test::jsonText(value).constData());
        QVERIFY(isRefused({{u"value"_s, copied}}, u"colleague"_s));
        for (const QJsonValue &other :
             {QJsonValue(u"v"_s), QJsonValue(QJsonObject{{u"generate"_s, QJsonObject()}}),
              QJsonValue(typed(u"v"_s, u"string"_s, site.wrapOf(u"string"_s)))})
            QVERIFY(isRefused({{u"A"_s, copied}, {u"B"_s, other}}));
        QCOMPARE(site.count("access_requests WHERE type = 'patch'"), 0);

        const QString id = idIn(site.submit(site.copyOf(list)));
        QVERIFY(site.warns(id));
        site.approve(id);
        QCOMPARE(typesIn(site.agent.claim(u"patch"_s)), QString(u"value:"_s + list));
        QCOMPARE(site.count("audit_events WHERE metadata ->> 'unencrypted_type' = "
                            "'unencrypted_string_list'"),
                 1);
    }

    void unencryptedParameterCanCopyAVisiblePlainValue()
    {
        ParameterSite site;
        site.sql(R"(UPDATE workflow_definitions SET plain_keys = '["A"]')");
        site.sql(R"(INSERT INTO roles (name, permissions) VALUES ('blind', '["secret.request"]'))");
        site.addUser(u"blind"_s, {u"blind"_s});
        QJsonObject written = test::secretWith(2, {u"A"_s});
        written.insert(u"plain_values"_s,
                       QJsonArray{QJsonObject{
                           {u"key_name"_s, u"A"_s}, {u"text"_s, u"v"_s}, {u"type"_s, plain}}});
        const QString change = site.change(site.agent, changeOf(parameters, {{u"A"_s, u"v"_s}}),
                                           test::secretWith(1, {u"A"_s}), written);
        const QString source = site.request(change).value(u"secret_id").toString();
        const auto isRefused = [&](const QJsonObject &values, const QString &who = u"developer"_s) {
            const test::Reply reply = site.trySubmit(changeOf(parameters, values), who);
            return reply.status / 100 == 4 && reply.body.contains("only be created as a copy");
        };
        const QJsonObject copied = typed(u"v"_s, plain, source);
        QVERIFY(isRefused({{u"B"_s, typed(u"w"_s, plain, source)}}));
        QVERIFY(isRefused({{u"B"_s, typed(u"v"_s, list, source)}}));
        QVERIFY(isRefused({{u"B"_s, copied}, {u"C"_s, u"v"_s}}));
        QVERIFY(isRefused({{u"B"_s, copied}}, u"blind"_s));
        QCOMPARE(site.trySubmit(changeOf(parameters, {{u"B"_s, copied}})).status, 201);

        site.sql("UPDATE workflow_definitions SET plain_keys = '[]'");
        QVERIFY(isRefused({{u"C"_s, copied}}));
    }

    void correctionCannotAddValuesToAnUnencryptedCopy()
    {
        ParameterSite site;
        const QString first = idIn(
            site.submit(changeOf(parameters, {{u"A"_s, typed(u"v"_s, list, site.wrapOf(list))}})));
        const QJsonObject keep{{u"keep"_s, true}};
        const QJsonObject corrects{{u"corrects_id"_s, first}};
        const test::Reply refused =
            site.trySubmit(changeOf(parameters, {{u"A"_s, keep}, {u"B"_s, u"new"_s}}, corrects));
        QVERIFY2(refused.body.contains("can't include other values"), refused.body.constData());
        QCOMPARE(site.statusOf(first), u"pending"_s);
        const QString second =
            site.submitApproved(changeOf(parameters, {{u"A"_s, keep}}, corrects));
        QVERIFY(site.warns(second));
        QCOMPARE(typesIn(site.agent.claim(u"patch"_s)), QString(u"A:"_s + plain));
    }

    void setChecksAndShowsEachUnencryptedCopy()
    {
        ParameterSite site;
        QJsonObject uncited = changeOf(parameters, {{u"value"_s, typed(u"v"_s, plain)}});
        QJsonObject cited = site.copyOf(plain);
        uncited["target_secret_ref"_L1] = cited["target_secret_ref"_L1] = u"/shop/other"_s;
        const QJsonObject first = changeOf(parameters, {{u"value"_s, u"v"_s}});
        const auto submit = [&](const QJsonObject &second) {
            return site.send("POST", u"/request-sets"_s,
                             {{u"type"_s, u"patch"_s}, {u"requests"_s, QJsonArray{first, second}}},
                             u"developer"_s);
        };
        QVERIFY(submit(uncited).body.contains("/requests/1/key_values/value"));
        const QStringList ids = test::eachOf(submit(cited).json(), u"id"_s);
        QCOMPARE(ids.size(), 2);
        QVERIFY(!site.warns(ids[0]) && site.warns(ids[1]));
        const test::Reply confirmation = site.send(
            "POST", u"/decisions/preview"_s,
            {{u"action"_s, u"approve"_s}, {u"request_ids"_s, QJsonArray{ids[0]}}}, u"approver"_s);
        QVERIFY2(confirmation.body.contains("created without encryption"),
                 confirmation.body.constData());
    }

    void checkAcceptsAPlaceholderForACopy()
    {
        ParameterSite site;
        const QJsonObject draft =
            changeOf(parameters, {{u"value"_s, typed({}, plain, site.wrapOf(plain))}});
        const test::Reply reply = site.send("POST", u"/requests/check"_s, draft, u"developer"_s);
        QVERIFY2(reply.status / 100 == 2, reply.body.constData());
    }

    void archiveHasNoTypes()
    {
        ParameterSite site;
        const QString id =
            site.submitApproved(changeOf(parameters, {{u"FLAG"_s, typed(u"null"_s, u"null"_s)}}));
        const QJsonObject job = site.agent.claim(u"patch"_s);
        QCOMPARE(typesIn(job), u"FLAG:null"_s);
        site.agent.complete(job);
        storage::Transaction tx(site.db.database.connection());
        const auto archived = storage::ArchiveRepository(QDate::currentDate().addDays(2))
                                  .list(tx, domain::ArchiveKind::Request, {}, 100);
        QCOMPARE(archived.size(), 1U);
        const QByteArray record = archived.front().record;
        QVERIFY(record.contains(id.toLatin1()) && record.contains("wrap_id"));
        QVERIFY2(!record.contains(R"("null")"), record.constData());
    }

    void parameterIsNotCreatedUnlessItsApproverWasWarned()
    {
        ParameterSite site;
        QJsonObject exists = test::secretWith(1, {u"value"_s});
        exists.insert(u"form"_s, u"text"_s);
        site.change(site.agent, changeOf(parameters, {{u"value"_s, u"old"_s}}), exists, exists);
        const QString id = idIn(site.submit(site.copyOf(plain)));
        QVERIFY(!site.warns(id));
        site.approve(id);
        const test::Reply write = site.agent.call(site.agent.claim(u"patch"_s), u"write"_s,
                                                  {{u"version"_s, u""_s}, {u"exists"_s, false}});
        QCOMPARE(write.error(), u"wrong_state"_s);
    }
};

QTEST_GUILESS_MAIN(TestValueTypes)
#include "tst_value_types.moc"
