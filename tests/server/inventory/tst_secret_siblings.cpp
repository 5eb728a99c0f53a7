// The same secret in the other environments of its project.
#include "shared/model/permission.h"
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// The projects shop and crm share the stores eu and us, and the name db.
const QByteArray twoProjects = R"(
    INSERT INTO stores (provider_type, name, default_mount) VALUES ('vault', 'eu', 'kv'), ('vault', 'us', 'kv');
    INSERT INTO projects (name) VALUES ('shop'), ('crm');
    INSERT INTO environments (project_id, name) SELECT id, unnest('{dev,prod,staging}'::text[]) FROM projects;
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
    SELECT e.id, 'vault', t.store, t.prefix
    FROM (VALUES ('shop', 'prod', 'eu', 'shop/prod/'), ('shop', 'staging', 'us', 'shop/staging/'), ('shop', 'dev', NULL, 'shop/dev'),
                 ('crm', 'prod', 'eu', 'crm/prod/'), ('crm', 'staging', 'eu', 'crm/staging/'),
                 ('crm', 'dev', 'us', 'shop/staging/mail'), ('crm', 'prod', 'us', 'shop/prod/mail')) AS t (project, environment, store, prefix)
    JOIN projects p ON p.name = t.project JOIN environments e ON e.project_id = p.id AND e.name = t.environment;
    INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config)
    SELECT s.id, s.name, 'vault', path, '{"kvMount": "kv"}'
    FROM stores s, unnest('{shop/prod/db,shop/staging/db,shop/dev/db,shop/prod/mail,shop/staging/mail,shop/staging/old/db,
                            crm/prod/db,crm/staging/db}'::text[]) AS path)";

} // namespace

class TestSecretSiblings : public QObject
{
    Q_OBJECT

private:
    /// A name is `STORE:PATH`.
    [[nodiscard]] QString detailsPath(const QByteArray &name) const
    {
        return u"/secrets/%1/details"_s.arg(m_fixture->value(
            "SELECT id FROM secrets WHERE cluster_name || ':' || secret_ref = '" + name + '\''));
    }

    QString siblingsOf(const QByteArray &name, const QString &who = u"admin"_s)
    {
        QStringList names;
        for (const QString &id :
             test::textsOf(m_fixture->read(detailsPath(name), who)[u"siblings"]))
            names.append(m_fixture->value(
                "SELECT cluster_name || ':' || secret_ref FROM secrets WHERE id = '" + id.toUtf8() +
                '\''));
        return names.join(u' ');
    }

    void addRole(const QString &permission)
    {
        m_fixture->sql(
            uR"(INSERT INTO roles (name, permissions) VALUES ('%1', '["%1"]'))"_s.arg(permission)
                .toUtf8());
    }

    std::unique_ptr<test::SecretFixture> m_fixture;

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<test::SecretFixture>();
        m_fixture->sql(twoProjects);
    }

    void cleanup() { m_fixture.reset(); }

    void siblingsAreLimitedToSameProjectAndTargetedStores()
    {
        QCOMPARE(siblingsOf("eu:shop/prod/db"),
                 u"eu:shop/dev/db us:shop/dev/db us:shop/staging/db"_s);
        QCOMPARE(siblingsOf("us:shop/dev/db"), u"eu:shop/prod/db us:shop/staging/db"_s);
        QCOMPARE(siblingsOf("eu:crm/prod/db"), u"eu:crm/staging/db"_s);
        // No target claims it.
        QCOMPARE(siblingsOf("us:shop/prod/db"), QString());
        QCOMPARE(siblingsOf("us:shop/staging/old/db"), QString());
        // A more precise target gives its namesake to crm.
        QCOMPARE(siblingsOf("eu:shop/prod/mail"), QString());
        // Targets that are whole paths leave no name to compare.
        QCOMPARE(siblingsOf("us:shop/staging/mail"), QString());
    }

    void secretKnownOnlyFromRequestIsNotSibling()
    {
        m_fixture->sql("UPDATE secrets SET status = 'unknown' WHERE secret_ref = 'shop/dev/db'");
        QCOMPARE(siblingsOf("eu:shop/prod/db"), u"us:shop/staging/db"_s);
    }

    void viewingSiblingsRequiresListPermission()
    {
        const QString &list = model::permissions::secretList;
        for (const QString &permission : model::allPermissions())
            addRole(permission);
        const QUuid user = m_fixture->addUser(u"narrow"_s);
        m_fixture->grant(user, list, R"({"environment":"prod"})");
        for (const QString &permission : model::allPermissions()) {
            m_fixture->sql("DELETE FROM user_roles WHERE scope = '{}' AND user_id = '" +
                           user.toByteArray(QUuid::WithoutBraces) + '\'');
            m_fixture->grant(user, permission, "{}");
            QVERIFY2(siblingsOf("eu:shop/prod/db", u"narrow"_s).isEmpty() == (permission != list),
                     qPrintable(permission));
        }
    }

    void siblingsAreFilteredByGrantScope_data()
    {
        QTest::addColumn<QByteArray>("scope");
        QTest::addColumn<QString>("siblings");
        QTest::newRow("environment")
            << R"({"environment":"staging"})"_ba << u"us:shop/staging/db"_s;
        QTest::newRow("store") << R"({"cluster_name":"eu"})"_ba << u"eu:shop/dev/db"_s;
        QTest::newRow("folder") << R"({"secret_ref_prefix":"shop/dev/"})"_ba
                                << u"eu:shop/dev/db us:shop/dev/db"_s;
        QTest::newRow("other mount") << R"({"kv_mount":"old"})"_ba << QString();
    }

    void siblingsAreFilteredByGrantScope()
    {
        QFETCH(QByteArray, scope);
        QFETCH(QString, siblings);
        const QString &list = model::permissions::secretList;
        addRole(list);
        const QUuid user = m_fixture->addUser(u"narrow"_s);
        m_fixture->grant(user, list, R"({"environment":"prod"})");
        m_fixture->grant(user, list, scope);
        QCOMPARE(siblingsOf("eu:shop/prod/db", u"narrow"_s), siblings);
    }
};

QTEST_GUILESS_MAIN(TestSecretSiblings)
#include "tst_secret_siblings.moc"
