// An agent stays in its mount, folder or namespaces, although its login allows more.
#include "agent/kubernetes/kubernetes_provider.h"
#include "agent/vault/vault_provider.h"
#include "shared/process/setting_source.h"
#include "tests/agent/vault_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::agent;

class TestAgentConfinement : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

    template <typename Outcome> static bool isRefused(const Outcome &outcome)
    {
        return !outcome && !isTrouble(outcome.error()) &&
               outcome.error().message.contains("_REFUSE_OTHER_"_L1);
    }

private Q_SLOTS:

    void otherMountsAreRejectedWithoutCallingVault()
    {
        const test::Kv2Server vault;
        VaultSettings settings = test::settingsFor(vault);
        settings.refusesOtherMounts = true;
        VaultProvider provider(std::move(settings), m_random);
        for (const QString &mount : {u"other"_s, u"kv/other"_s, u"kv-other"_s}) {
            const Target target{.secretRef = u"db"_s, .config = {{u"kvMount"_s, mount}}};
            QVERIFY(isRefused(provider.read(target, {})));
            QVERIFY(isRefused(provider.readEarlier(target, {.name = u"1"_s}, {})));
            QVERIFY(isRefused(provider.write(target, {}, core::SecretBytes::copyOf("{}"), {})));
            QVERIFY(isRefused(provider.remove(target, {}, {})));
            QVERIFY(
                isRefused(provider.restore(target, {.kept = KeptVersion{.version = u"1"_s}}, {})));
            QVERIFY(isRefused(provider.list({.config = target.config}, {})));
        }
        QVERIFY(vault.requests("other").empty());
        QVERIFY(provider.read({.secretRef = u"db"_s}, {}));
        QVERIFY(provider.read({.secretRef = u"db"_s, .config = {{u"kvMount"_s, u"kv"_s}}}, {}));
    }

    void listingScopeCannotEscapeKvPrefix()
    {
        const test::Kv2Server vault;
        VaultSettings settings = test::settingsFor(vault);
        settings.kvPrefix = u"shop"_s;
        VaultProvider provider(std::move(settings), m_random);
        QVERIFY(!provider.list({.scope = u"../other/"_s}, {}));
        QVERIFY(vault.requests("other").empty());
        QVERIFY(provider.list({.scope = u"app/.."_s}, {}));
    }

    /// A job that is let through stops at the missing kubeconfig.
    void otherNamespacesAreRejectedOnlyIfConfigured()
    {
        for (const bool refuses : {false, true}) {
            KubernetesProvider provider({.config = u"/nonexistent"_s,
                                         .namespaces = {u"shop"_s},
                                         .refusesOtherNamespaces = refuses},
                                        m_random);
            const Target target{.secretRef = u"shop-2/db"_s};
            QCOMPARE(isRefused(provider.read(target, {})), refuses);
            QCOMPARE(isRefused(provider.write(target, {}, core::SecretBytes::copyOf("{}"), {})),
                     refuses);
            QCOMPARE(isRefused(provider.list({.scope = u"shop-2/"_s}, {})), refuses);
            QVERIFY(!isRefused(provider.read({.secretRef = u"shop/db"_s}, {})));
        }
    }

    void refuseOtherNamespacesSettingRequiresNamespaceList()
    {
        QProcessEnvironment environment;
        environment.insert(u"SB_KUBERNETES_REFUSE_OTHER_NAMESPACES"_s, u"true"_s);
        process::SettingSource source(environment);
        StoreSettings stores;
        readStores(source, false, stores);
        QVERIFY(source.problems().join(u' ').contains("needs SB_KUBERNETES_NAMESPACES"_L1));
    }
};

QTEST_GUILESS_MAIN(TestAgentConfinement)
#include "tst_agent_confinement.moc"
