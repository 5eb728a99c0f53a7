// What requesters and approvers learn when a change would create a JSON parameter, or a secret with
// the name of a folder.
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;

class TestNewSecretWarnings : public QObject
{
    Q_OBJECT

    const QString m_json = u"creates_json"_s;
    const QString m_developer = u"developer"_s;
    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
    QString m_type;

    void serve(const QString &type)
    {
        m_type = type;
        m_agent = std::make_unique<PlayedAgent>(
            *m_fixture, type == "vault"_L1 ? test::servedVault(u"eu"_s, u"secret"_s)
                                           : QJsonObject{{u"provider_type"_s, type},
                                                         {u"cluster_name"_s, u"eu"_s}});
    }

    [[nodiscard]] QJsonObject change(const QString &name, const QStringList &keys) const
    {
        QJsonObject body = SecretFixture::patchOf(name, keys);
        body.insert(u"target_provider_type"_s, m_type);
        return body;
    }

    test::Reply tryPreview(const QString &name, const QStringList &keys, QJsonObject body = {})
    {
        body.insert(u"target_provider_type"_s, m_type);
        body.insert(u"target_secret_ref"_s, name);
        body.insert(u"target_keys"_s, QJsonArray::fromStringList(keys));
        return m_fixture->send("POST", u"/requests/preview"_s, body, m_developer);
    }

    QJsonObject preview(const QString &name, const QStringList &keys, const QJsonObject &more = {})
    {
        const test::Reply reply = tryPreview(name, keys, more);
        if (reply.status != 200)
            qFatal("%s", reply.body.constData());
        return reply.json().toObject();
    }

    /// Returns an empty text if there is no such warning.
    static QString textOf(const QJsonObject &warned, const QString &code)
    {
        return test::textsOf(warned["warning_texts"_L1])
            .value(test::textsOf(warned["warnings"_L1]).indexOf(code));
    }

    static bool mentionsFolder(const QJsonObject &warned)
    {
        return textOf(warned, u"unseen_secret"_s).contains("A folder has the same name"_L1);
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<SecretFixture>(); }

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void warnsThatNewParameterWithNamedKeysBecomesJson()
    {
        serve(u"aws-params"_s);
        m_agent->discover({{u"/shop/db"_s, 1}});
        const QString text =
            u"This creates a JSON object. For a single value, use the key “value”."_s;
        QCOMPARE(textOf(preview(u"/shop/new"_s, {u"K"_s}), m_json), text);
        QCOMPARE(textOf(preview(u"/shop/new"_s, {u"K"_s, u"value"_s}), m_json), text);
        for (const QJsonObject &other :
             {preview(u"/shop/new"_s, {u"value"_s}), preview(u"/shop/new"_s, {}),
              preview(u"/shop/db"_s, {u"K"_s}),
              preview(u"/shop/new"_s, {u"K"_s}, {{u"removed_keys"_s, QJsonArray{u"K"_s}}}),
              preview(u"/shop/new"_s, {u"K"_s}, {{u"type"_s, u"read"_s}}),
              m_fixture->submit(change(u"/shop/plain"_s, {u"value"_s})),
              m_fixture->submit(change(u"/shop/db"_s, {u"K"_s}))})
            QCOMPARE(textOf(other, m_json), QString());

        const QJsonObject submitted = m_fixture->submit(change(u"/shop/new"_s, {u"K"_s}));
        const QString id = submitted["id"_L1].toString();
        QCOMPARE(textOf(submitted, m_json), text);
        QCOMPARE(textOf(m_fixture->request(id), m_json), text);
        QVERIFY(test::eachOf(m_fixture->request(id).value("summary"_L1)["tags"_L1], u"text"_s)
                    .contains(u"new JSON object"_s));
        QCOMPARE(
            m_fixture->send("POST", u"/requests/%1/approve"_s.arg(id), {}, u"approver"_s).status,
            200);
        QCOMPARE(textOf(m_fixture->request(id), m_json), QString());
    }

    void previewWarnsThatParameterMayBecomeJsonEvenWithoutDiscovery()
    {
        serve(u"aws-params"_s);
        QVERIFY(textOf(preview(u"/shop/new"_s, {u"K"_s}), m_json)
                    .startsWith("If the parameter doesn't exist yet"_L1));
        QCOMPARE(textOf(preview(u"/shop/new"_s, {u"value"_s}), m_json), QString());
        const QJsonObject request = m_fixture->submit(change(u"/shop/new"_s, {u"K"_s}));
        m_fixture->inspect(*m_agent, request["secret_id"_L1].toString(), test::noSecret());
        QVERIFY(textOf(m_fixture->request(request["id"_L1].toString()), m_json)
                    .startsWith("This creates a JSON object."_L1));
    }

    void warnsIfNewNameIsAlsoAFolder_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("root");
        QTest::newRow("Parameter Store") << u"aws-params"_s << u"/shop"_s;
        QTest::newRow("Vault") << u"vault"_s << u"shop"_s;
    }

    void warnsIfNewNameIsAlsoAFolder()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, root);
        serve(type);
        m_agent->discover({{root + u"/api/db/USER"_s, 1},
                           {root + u"/web-old/USER"_s, 1},
                           {root + u"/web0"_s, 1},
                           {root + u"/both"_s, 1},
                           {root + u"/both/USER"_s, 1}});
        const QJsonObject folder = preview(root + u"/api"_s, {u"K"_s});
        QVERIFY(mentionsFolder(folder));
        QCOMPARE(textOf(folder, m_json).isEmpty(), type == "vault"_L1);
        QVERIFY(!mentionsFolder(preview(root + u"/web"_s, {u"K"_s})));
        QVERIFY(!mentionsFolder(preview(root + u"/both"_s, {u"K"_s})));
        if (type == "vault"_L1)
            QVERIFY(!mentionsFolder(
                preview(root + u"/api"_s, {u"K"_s}, SecretFixture::inMount(u"other"_s))));
        const QJsonObject request = m_fixture->submit(change(root + u"/api"_s, {u"K"_s}));
        QVERIFY(mentionsFolder(request));
        QVERIFY(mentionsFolder(m_fixture->request(request["id"_L1].toString(), u"admin"_s)));
    }

    void folderWarningRequiresListPermission()
    {
        serve(u"aws-params"_s);
        m_agent->discover({{u"/shop/api/USER"_s, 1}, {u"/hr/api/USER"_s, 1}});
        m_fixture->sql(R"(INSERT INTO roles (name, permissions)
                          VALUES ('asker', '["secret.request"]'), ('lister', '["secret.list"]'))");
        m_fixture->addUser(u"blind"_s, {u"asker"_s});
        m_fixture->grant(m_fixture->addUser(u"dora"_s, {u"asker"_s}), u"lister"_s,
                         R"({"secret_ref_prefix":"/shop/"})");
        const auto learns = [&](const QString &who, const QString &name) {
            return mentionsFolder(m_fixture->submit(change(name, {u"value"_s}), who));
        };
        QVERIFY(learns(u"dora"_s, u"/shop/api"_s));
        QVERIFY(!learns(u"dora"_s, u"/hr/api"_s));
        QVERIFY(!learns(u"blind"_s, u"/shop/api"_s));
    }

    void trailingSlashIsRejectedWithoutSuggestion_data() { warnsIfNewNameIsAlsoAFolder_data(); }

    void trailingSlashIsRejectedWithoutSuggestion()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, root);
        serve(type);
        const QString folder = root + u"/prod/"_s;
        for (const test::Reply &refused :
             {tryPreview(folder, {u"K"_s}), m_fixture->trySubmit(change(folder, {u"K"_s}))}) {
            const QString body = QString::fromUtf8(refused.body);
            QCOMPARE(refused.error(), u"invalid_target"_s);
            QVERIFY2(body.contains(u"“%1” is a folder. Name a secret in it."_s.arg(folder)) &&
                         !body.contains(u"/prod”"_s),
                     refused.body.constData());
        }
    }

    void previewWithoutKeysDoesNotPredictFailureForPlainParameter()
    {
        serve(u"aws-params"_s);
        m_agent->discover({{u"/shop/db"_s, 1}});
        QJsonObject plain = test::secretWith(1, {u"value"_s});
        plain.insert(u"form"_s, u"text"_s);
        m_fixture->inspect(*m_agent, m_fixture->secretId(u"/shop/db"_s), plain);
        const auto summaryOf = [&](const QStringList &keys) {
            return preview(u"/shop/db"_s, keys)
                .value("key_changes"_L1)["summary_text"_L1]
                .toString();
        };
        QCOMPARE(summaryOf({}), u"The secret holds a single value under the key “value”."_s);
        QVERIFY(summaryOf({u"K"_s}).startsWith("This change will fail"_L1));
    }

    void undoOfNewParameterIsRejectedWithHintToDeleteItInStore()
    {
        serve(u"aws-params"_s);
        const QString id = m_fixture->submitApproved(change(u"/shop/new"_s, {u"value"_s}));
        m_agent->complete(m_agent->claim(u"patch"_s), {{u"version_after"_s, u"1"_s}});
        const test::Reply refused = m_fixture->send("POST", u"/requests/%1/undo"_s.arg(id),
                                                    {{u"justification"_s, u"typo"_s}}, m_developer);
        QVERIFY2(refused.body.contains("delete the secret directly in the store."),
                 refused.body.constData());
    }
};

QTEST_GUILESS_MAIN(TestNewSecretWarnings)
#include "tst_new_secret_warnings.moc"
