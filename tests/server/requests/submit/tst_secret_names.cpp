// The names that the server prints, and what it makes of typed ones.
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"
#include "tests/support/services/secret_rows.h"

#include <QRandomGenerator>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::SecretFixture;

namespace {

QString inQuery(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

test::Reply askName(SecretFixture &fixture, const QString &text, const QString &who = u"admin"_s)
{
    return fixture.get(u"/api/v1/secret-names?secret_name="_s + inQuery(text), who);
}

/// Returns `NAME STATE`, or the code of the error.
QString resolvedName(SecretFixture &fixture, const QString &text, const QString &who = u"admin"_s)
{
    const test::Reply reply = askName(fixture, text, who);
    const QJsonValue secret = reply.json();
    if (reply.status != 200)
        return reply.error();
    return secret[u"secret_name"].toString() + u' ' + secret[u"state"].toString();
}

/// Two Vaults with the default mount `secret`, and files. All three were listed in full.
void addThreeStores(const SecretFixture &fixture)
{
    fixture.sql(test::listedSecret("eu", "vault", "shop/db", "secret") +
                test::listedSecret("eu", "vault", "only/eu", "secret") +
                test::listedSecret("eu", "vault", "shop/pay", "team") +
                test::listedSecret("us", "vault", "shop/db", "secret") +
                test::listedSecret("us", "vault", "hr/pay", "secret") +
                test::finishedDiscovery("eu", "vault", "secret") +
                test::finishedDiscovery("us", "vault", "secret") +
                test::finishedDiscovery("default", "file") +
                "UPDATE stores SET default_mount = 'secret' WHERE provider_type = 'vault'");
}

/// Adds `bo`, who may request every secret and list none.
void addBlindRequester(SecretFixture &fixture)
{
    fixture.sql(R"(INSERT INTO roles (name, permissions) VALUES ('blind', '["secret.request"]'))");
    fixture.addUser(u"bo"_s, {u"blind"_s});
}

QJsonObject inStoreCalled(const QString &name, QJsonObject more = {})
{
    more.insert(u"cluster_name"_s, name);
    return more;
}

/// The names of the stores, mounts and paths look like each other, and like the syntax.
void addRandomSecrets(const SecretFixture &fixture, QRandomGenerator &random, int storeCount)
{
    const auto oneOf = [&](const QByteArrayList &choices) {
        return choices.at(random.bounded(static_cast<int>(choices.size())));
    };
    for (int store = 0; store < storeCount; ++store) {
        const QByteArray type = oneOf({"vault", "vault", "file", "aws-sm"});
        const QByteArray name =
            oneOf({"default", "default", "eu", "eu", "vault", "file", "a/b: c", "100%"});
        for (int secret = 0; secret < 10; ++secret) {
            QByteArray path =
                oneOf({"", "", "/", "eu:", "vault/eu:", "secret/", "team//", "%41", " "});
            path += oneOf({"db", "shop/db", "é b", "deadbeef"});
            const QByteArray mount =
                type == "vault" ? oneOf({"secret", "secret", "team", "team/shop"}) : QByteArray();
            fixture.sql(test::listedSecret(name, type, path, mount));
        }
    }
    fixture.sql("UPDATE stores SET default_mount = 'secret' WHERE provider_type = 'vault'");
}

} // namespace

class TestSecretNames : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyDisplayedNameResolvesToItsSecret_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("storeCount");
        for (const auto &[seed, count] : {std::pair(1, 1), {2, 1}, {3, 3}, {4, 8}})
            QTest::addRow("seed %d", seed) << seed << count;
    }

    void everyDisplayedNameResolvesToItsSecret()
    {
        QFETCH(int, seed);
        QFETCH(int, storeCount);
        SecretFixture fixture([](config::ServerConfig &config) { config.requestsPerMinute = 0; });
        QRandomGenerator random(static_cast<quint32>(seed));
        addRandomSecrets(fixture, random, storeCount);
        const QJsonArray secrets = fixture.read(u"/secrets?limit=1000"_s)[u"items"].toArray();
        QCOMPARE(secrets.size(), fixture.count("secrets"));
        for (const QJsonValue secret : secrets) {
            const QString name = secret[u"secret_name"].toString();
            const QString id = secret[u"id"].toString();
            const test::Reply reply = askName(fixture, name);
            QVERIFY2(reply.json()[u"secret_id"] == id,
                     QByteArray(name.toUtf8() + ' ' + reply.body).constData());
            QCOMPARE(reply.json()[u"secret_name"].toString(), name);
            const QJsonValue found = fixture.read(u"/secrets?search="_s + inQuery(name));
            QVERIFY2(eachOf(found[u"items"], u"id"_s).contains(id), qPrintable(name));
        }
    }

    void errorExplainsThatNoStoreIsConnected()
    {
        SecretFixture fixture;
        const test::Reply reply = askName(fixture, u"shop/db"_s);
        QCOMPARE(reply.status, 404);
        QVERIFY2(reply.body.contains("No store is connected yet."), reply.body.constData());
    }

    void typedNameResolvesToOneSecretOrIsRejected()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        const std::vector<std::pair<QString, QString>> rows{
            {u"eu:shop/db"_s, u"eu:shop/db present"_s},
            {u"vault/us:secret//shop/db"_s, u"us:shop/db present"_s},
            {u" only/eu "_s, u"eu:only/eu present"_s},
            {u"vault:hr/pay"_s, u"us:hr/pay present"_s},
            {u"secret/only/eu"_s, u"eu:only/eu present"_s},
            {u"eu:team/shop/pay"_s, u"eu:team//shop/pay present"_s},
            {u"eu:shop/pay"_s, u"eu:shop/pay missing"_s},
            {u"eu:other//db"_s, u"eu:other//db unknown"_s},
            {u"file:a%3Ab"_s, u"file:a%3Ab missing"_s},
            {fixture.secretId(u"hr/pay"_s).first(8), u"us:hr/pay present"_s},
            {u"shop/db"_s, u"cluster_ambiguous"_s},
            {u"secret/shop/db"_s, u"cluster_ambiguous"_s},
            // Nobody has listed that mount in the other Vault.
            {u"team//shop/pay"_s, u"cluster_ambiguous"_s},
            {u"shop/new"_s, u"cluster_ambiguous"_s},
            {u"asia:shop/db"_s, u"invalid_target"_s},
            {u"eu:"_s, u"invalid_target"_s},
            {u"file:team//db"_s, u"not_found"_s},
            {u"00000000-0000-4000-8000-000000000000"_s, u"not_found"_s},
            {QString(), u"invalid_query"_s}};
        for (const auto &[text, meaning] : rows)
            QCOMPARE(resolvedName(fixture, text), meaning);
    }

    void severalNamesResolveInOrderOrFailLikeOne()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        addBlindRequester(fixture);
        const auto ask = [&](const QStringList &names, const QString &who = u"admin"_s) {
            const QJsonObject body{{u"secret_names"_s, QJsonArray::fromStringList(names)}};
            return fixture.post(u"/api/v1/secret-names"_s, who, QJsonDocument(body).toJson());
        };
        QCOMPARE(ask({u"us:shop/db"_s, u"file:team//db"_s}).status, 404);
        const QStringList names{u"us:shop/db"_s, u"eu:new"_s, u"eu:shop/db"_s};
        for (const QString &who : {u"admin"_s, u"bo"_s}) {
            QJsonArray singly;
            for (const QString &name : names)
                singly.append(askName(fixture, name, who).json());
            QCOMPARE(ask(names, who).json().toArray(), singly);
        }
        for (const QString &name : {u"shop/db"_s, u"nowhere:db"_s, u"eu:"_s}) {
            const test::Reply alone = askName(fixture, name);
            QVERIFY(alone.status >= 400);
            QCOMPARE(ask(names + QStringList{name}).error(), alone.error());
        }
        QCOMPARE(ask(QStringList(50, names.first())).status, 200);
        QCOMPARE(ask(QStringList(51, names.first())).error(), u"invalid_value"_s);
    }

    void ambiguousNameErrorListsBothCandidates()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        const QString idPart = fixture.secretId(u"hr/pay"_s).first(8);
        fixture.sql(test::listedSecret("eu", "vault", idPart.toLatin1(), "secret"));
        const QByteArray both = askName(fixture, idPart).body;
        QVERIFY2(both.contains("eu:secret//" + idPart.toLatin1()) &&
                     both.contains("us:secret//hr/pay"),
                 both.constData());

        // A request has printed this name, although its secret is not there yet.
        addBlindRequester(fixture);
        const QJsonValue stray = fixture.submit(
            SecretFixture::patchOf(u"secret/only/eu"_s, {u"K"_s}, inStoreCalled(u"eu"_s)), u"bo"_s);
        const QString name = stray[u"secret_name"].toString();
        const QByteArray readings = askName(fixture, name).body;
        QVERIFY2(readings.contains("eu:secret//secret/only/eu") &&
                     readings.contains("eu:secret//only/eu"),
                 readings.constData());
        fixture.sql(test::listedSecret("eu", "vault", "secret/only/eu", "secret"));
        QCOMPARE(resolvedName(fixture, name), u"eu:secret/only/eu present"_s);
    }

    void nameLookupDoesNotLeakHiddenSecrets()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        addBlindRequester(fixture);
        fixture.grant(fixture.addUser(u"nina"_s), u"developer"_s, R"({"cluster_name":"us"})");
        fixture.addUser(u"stranger"_s);
        const QString id = u"0a000000-0000-4000-8000-00000000000b"_s;
        const auto responses = [&] {
            QStringList all;
            const auto ask = [&](const QString &text, const QString &who) {
                QJsonObject response = askName(fixture, text, who).object();
                all.append(response.contains("error"_L1)
                               ? response.value("message"_L1).toString()
                               : QString::fromUtf8(test::jsonText(response)));
            };
            for (const QString &text : {u"eu:hr/new"_s, u"eu:secret/hr/new"_s, id}) {
                ask(text, u"nina"_s);
                ask(text, u"bo"_s);
            }
            for (const QString &text : {u"hr/new"_s, u"secret/hr/new"_s})
                ask(text, u"nina"_s);
            return all;
        };
        const QStringList before = responses();
        QVERIFY(!before.contains(QString()));
        fixture.sql(test::listedSecret("eu", "vault", "hr/new", "secret") +
                    "UPDATE secrets SET id = '" + id.toLatin1() + "' WHERE secret_ref = 'hr/new'");
        QCOMPARE(responses(), before);
        QCOMPARE(resolvedName(fixture, u"eu:hr/new"_s, u"bo"_s), u"eu:hr/new unknown"_s);
        QCOMPARE(resolvedName(fixture, u"eu:secret/hr/new"_s, u"bo"_s), u"cluster_ambiguous"_s);
        QCOMPARE(resolvedName(fixture, u"shop/db"_s, u"nina"_s), u"us:shop/db present"_s);
        QCOMPARE(resolvedName(fixture, u"eu:shop/db"_s, u"stranger"_s), u"not_found"_s);
    }

    void newSecretGetsStoreTypeOfTheOnlyMatchingTarget()
    {
        SecretFixture fixture;
        fixture.sql(test::finishedDiscovery("eu", "vault") +
                    test::finishedDiscovery("default", "file"));
        QCOMPARE(resolvedName(fixture, u"shop/new"_s), u"cluster_ambiguous"_s);
        fixture.watchShop({{u"outside_changes"_s, true}});
        QCOMPARE(resolvedName(fixture, u"shop/new"_s), u"eu:shop/new missing"_s);
        const QJsonObject random{{u"generate"_s, QJsonObject{{u"length"_s, 32}}}};
        const QJsonValue made = fixture.submit(SecretFixture::patchOf(
            u"shop/new"_s, {}, {{u"key_values"_s, QJsonObject{{u"K"_s, random}}}}));
        QCOMPARE(made[u"summary"][u"action"].toString(), u"change 1 key"_s);
        // The files may have it, once they are no longer known in full.
        fixture.sql("DELETE FROM discoveries");
        QCOMPARE(resolvedName(fixture, u"shop/new"_s), u"cluster_ambiguous"_s);
    }

    void newSecretPathIsRejectedIfItIsQualifiedNameOfExistingSecret()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        const auto patch = [&](const QString &path, const QJsonObject &more = {}) {
            return fixture.trySubmit(
                SecretFixture::patchOf(path, {u"K"_s}, inStoreCalled(u"eu"_s, more)));
        };
        for (const QString &path : {u"secret/shop/db"_s, u"team/shop/pay"_s, u"eu:shop/db"_s,
                                    u"us:hr/pay"_s, u"vault/eu:secret/only/eu"_s}) {
            const test::Reply refused = patch(path);
            QVERIFY2(refused.error() == "invalid_target"_L1 &&
                         refused.body.contains("would create a new secret"),
                     QByteArray(path.toUtf8() + refused.body).constData());
        }
        QCOMPARE(fixture.count("secrets WHERE status = 'unknown'"), 0);
        for (const QString &path : {u"secret/shop/new"_s, u"us:only/eu"_s, u"hr/pay"_s})
            QCOMPARE(patch(path).status, 201);
        QCOMPARE(patch(u"shop/db"_s, SecretFixture::inMount(u"team"_s)).status, 201);
        fixture.sql(test::listedSecret("eu", "vault", "secret/shop/db", "secret"));
        QCOMPARE(patch(u"secret/shop/db"_s).status, 201);
    }

    void everyApiObjectIncludesSecretName()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        const QString name = u"eu:team//shop/pay"_s;
        const QJsonObject place = inStoreCalled(u"eu"_s, SecretFixture::inMount(u"team"_s));
        QJsonObject asking = place;
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"admin@example.org"_s}}}};
        asking.insert(u"key_values"_s, QJsonObject{{u"PIN"_s, ask}});
        fixture.submit(SecretFixture::patchOf(u"shop/pay"_s, {}, asking));
        const QString id =
            fixture.submitApproved(SecretFixture::patchOf(u"shop/pay"_s, {u"K"_s}, place));
        const QJsonValue request = fixture.request(id);
        QJsonObject draft = SecretFixture::readOf(u"shop/pay"_s, {}, place);
        draft.remove("justification"_L1);
        const QString secret = u"/secrets/"_s + request[u"secret_id"].toString();
        const std::vector<QJsonValue> objects{
            request,
            fixture.read(secret),
            fixture.read(secret + u"/details"_s),
            fixture.read(u"/requests"_s)[1],
            fixture.read(u"/requests/%1/explain"_s.arg(id)),
            fixture.read(u"/wanted-values"_s)[0],
            fixture.read(u"/jobs?request_id="_s + id)[0],
            fixture.read(u"/reports/requests"_s)[u"items"][1],
            fixture.send("POST", u"/requests/preview"_s, draft).json()};
        for (const QJsonValue &object : objects)
            QVERIFY2(object[u"secret_name"] == name, test::jsonText(object.toObject()).constData());
        QCOMPARE(request[u"summary"][u"place"].toString(), name);
    }

    void requestSearchAcceptsQualifiedSecretNames()
    {
        SecretFixture fixture;
        addThreeStores(fixture);
        QMap<QString, QString> ids;
        // The last store has no agent yet.
        fixture.sql(test::awaitingStore("asia", "vault"));
        for (const QString &store : {u"eu"_s, u"us"_s, u"asia"_s}) {
            const QJsonValue made = fixture.submit(SecretFixture::readOf(
                store == "asia"_L1 ? u"a:b"_s : u"shop/db"_s, {}, inStoreCalled(store)));
            ids.insert(made[u"secret_name"].toString(), made[u"id"].toString());
        }
        QCOMPARE(ids.keys(), (QStringList{u"asia:a%3Ab"_s, u"eu:shop/db"_s, u"us:shop/db"_s}));
        for (const auto &[name, id] : ids.asKeyValueRange())
            QCOMPARE(eachOf(fixture.read(u"/requests?search="_s + inQuery(name)), u"id"_s),
                     QStringList{id});
        QCOMPARE(fixture.listed(u"search=secret/only/eu"_s), QStringList{u"only/eu"_s});
    }
};

QTEST_GUILESS_MAIN(TestSecretNames)
#include "tst_secret_names.moc"
