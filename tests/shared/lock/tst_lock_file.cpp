// Lock files as people write them, and what a person's machine decides from them.
#include "shared/lock/kept_orders.h"
#include "shared/lock/lock_yaml.h"
#include "shared/lock/new_order.h"
#include "shared/lock/order_request.h"
#include "shared/lock/plain_values.h"
#include "tests/support/saved_forms.h"
#include "tests/support/signed_orders.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

QByteArray keyLineOf(const QString &name)
{
    return lock::toText(lock::publicKeyOf(test::signingKeyOf(name))).toLatin1();
}

QByteArray usualFile()
{
    return "agent: " + test::lockedAgentKey.toBase64() +
           "  # from sb-agent --print-key\n"
           "people:\n"
           "  Carl@Example.org: [" +
           keyLineOf(u"carl"_s) +
           " carl@laptop]\n"
           "  ana@example.org: " +
           keyLineOf(u"ana"_s) +
           "\n"
           "places:\n"
           "- {provider_type: vault, cluster_name: eu, kv_mount: kv, secret_ref_prefix: prod/,\n"
           "   request: [carl@example.org], approve: [ANA@example.org], approvals: 1, emergency: "
           "[]}\n"
           "- {provider_type: aws-sm, secret_ref_prefix: /, request: carl@example.org, approvals: "
           "0}\n"
           "- {provider_type: file, secret_ref_prefix: dev/, unsigned: [patch, read]}\n";
}

} // namespace

class TestLockFile : public QObject
{
    Q_OBJECT

    core::Result<lock::LockFile> read(const QByteArray &content)
    {
        QFile file(m_folder.filePath(u"lock.yaml"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("cannot write");
        file.close();
        return lock::readLockFile(file.fileName());
    }

    QTemporaryDir m_folder;

private Q_SLOTS:

    void initTestCase() { qputenv("XDG_CONFIG_HOME", m_folder.filePath(u"config"_s).toUtf8()); }

    void commonEncodingsAndLineEndingsAreAccepted()
    {
        for (const auto &[name, content] : test::savedForms(usualFile())) {
            const auto file = read(content);
            QVERIFY2(file, name.constData());
            QCOMPARE(file->nameOf(lock::publicKeyOf(test::signingKeyOf(u"carl"_s))),
                     u"carl@example.org"_s);
            QCOMPARE(file->places.at(0).approve, QStringList{u"ana@example.org"_s});
            QVERIFY(file->places.at(1).isLocked() && !file->places.at(2).isLocked());
        }
    }

    void keysMayUseYamlFoldedStyle()
    {
        const auto file = read(usualFile()
                                   .replace("agent: ", "agent: >\n  ")
                                   .replace("  # from sb-agent --print-key", "")
                                   .replace("  ana@example.org: ", "  ana@example.org: >\n    "));
        QCOMPARE(file.value().nameOf(lock::publicKeyOf(test::signingKeyOf(u"ana"_s))),
                 u"ana@example.org"_s);
        QCOMPARE(file.value().agent, test::lockedAgentKey);
    }

    void namesAreNotConvertedToNumbersOrBooleans()
    {
        for (const char *name : {"007", "12", "True", "1.10"}) {
            const auto file = read(usualFile().replace("name: eu", "name: !unsafe "_ba + name));
            QCOMPARE(file.value().places.at(0).where.clusterName, QString::fromLatin1(name));
        }
        const auto file =
            read(usualFile().replace("  ana@", "  &a ana@").replace("[ANA@example.org]", "[*a]"));
        QCOMPARE(file.value().places.at(0).approve, QStringList{u"ana@example.org"_s});
    }

    void valueTooLargeAfterJsonEscapingIsNotSigned()
    {
        const auto locked =
            lock::findLock({read(usualFile()).value()},
                           {.targetProviderType = u"aws-sm"_s, .targetSecretRef = u"/ca"_s});
        crypto::SystemRandom random;
        std::vector<client::PatchValue> values;
        values.push_back(
            {.keyName = u"CA"_s, .value = core::SecretBytes::copyOf(std::string(40'000, '\n'))});
        const auto made = lock::makeOrder(locked.value().value(),
                                          lock::publicKeyOf(test::signingKeyOf(u"carl"_s)), {},
                                          {.values = &values}, core::SystemClock().now(), random);
        QVERIFY(!made && made.error().message.contains(u"as JSON"_s));
    }

    void invalidFileIsRejectedWithCause_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("cause");
        const auto changed = [](const QByteArray &from, const QByteArray &to) {
            return usualFile().replace(from, to);
        };
        const auto with = [](const char *lines) { return QByteArray(usualFile() + lines); };
        QTest::newRow("empty") << QByteArray() << u"The file is empty"_s;
        QTest::newRow("a list") << "- a"_ba << u"a single YAML document"_s;
        QTest::newRow("two documents")
            << with("---\nplaces: []\n") << u"line 10: A second document"_s;
        QTest::newRow("no YAML") << with("- {\n") << u"line 10: A key is missing"_s;
        QTest::newRow("unknown field") << changed("approvals: 1", "aprovals: 1")
                                       << u"places[0].“aprovals” is not recognized"_s;
        QTest::newRow("unknown top field") << with("owner: me\n") << u"“owner” is not recognized"_s;
        QTest::newRow("field twice")
            << changed("emergency: []", "approve: []") << u"line 7: “approve” appears twice"_s;
        QTest::newRow("name twice")
            << changed("ana@example.org: ", "carl@example.org: ") << u"is listed twice"_s;
        QTest::newRow("key of two")
            << changed(keyLineOf(u"ana"_s), keyLineOf(u"carl"_s)) << u"has a key that belongs to"_s;
        QTest::newRow("cut key") << changed(keyLineOf(u"ana"_s), keyLineOf(u"ana"_s).chopped(4))
                                 << u"complete public key"_s;
        QTest::newRow("stranger") << changed("ANA@", "eve@") << u"who is not listed in “people”"_s;
        QTest::newRow("overlap")
            << with("- {provider_type: file, secret_ref_prefix: DEV/a, approvals: 0}\n")
            << u"overlaps with the prefix in places[2]"_s;
        QTest::newRow("whole store")
            << with("- {provider_type: file, approvals: 0}\n") << u"overlaps"_s;
        QTest::newRow("database users")
            << with("- {provider_type: vault-db, approvals: 0}\n") << u"vault-db"_s;
        QTest::newRow("no mount") << changed("kv_mount: kv, ", "") << u"kv_mount is required"_s;
        QTest::newRow("pattern") << changed("prod/", "prod/*") << u"without “*”"_s;
        QTest::newRow("parameters without a slash")
            << with("- {provider_type: aws-params, secret_ref_prefix: shop/, unsigned: [read]}\n")
            << u"“/shop/”"_s;
        QTest::newRow("no number")
            << changed("approvals: 1, ", "") << u"approvals must be between 0 and"_s;
        QTest::newRow("too many") << changed("approvals: 1", "approvals: 2")
                                  << u"approvals must be between 0 and"_s;
        QTest::newRow("unsigned and people") << changed("unsigned:", "approvals: 1, unsigned:")
                                             << u"“approvals” is not recognized here"_s;
        QTest::newRow("unsigned nothing")
            << changed("[patch, read]", "[]") << u"patch, read or both"_s;
        QTest::newRow("no agent") << changed("agent:", "#") << u"--print-key"_s;
        QTest::newRow("contains itself") << "places: &a [*a]\n"_ba << u"refer to itself"_s;
        QTest::newRow("comma") << QByteArray(',' + usualFile()) << u"comma"_s;
        QTest::newRow("merge") << changed("emergency: []", "<<: {emergency: [carl@example.org]}")
                               << u"“<<” is not recognized here"_s;
        QTest::newRow("large through aliases")
            << QByteArray("places: [&a " + QByteArray(200'000, 'x') + ", *a, *a]") << u"512 KiB"_s;
        QTest::newRow("too large")
            << QByteArray(usualFile() + QByteArray(300'000, '#')) << u"256 KiB"_s;
    }

    void invalidFileIsRejectedWithCause()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, cause);
        const auto file = read(content);
        QVERIFY(!file);
        QVERIFY2(file.error().message.contains(cause), qPrintable(file.error().message));
    }

    void alternativeSpellingsCannotBypassLock()
    {
        lock::OwnLocks locks{read(usualFile()).value()};
        const auto find = [&](const QString &type, const QString &name,
                              const QJsonObject &config = {}, const QString &store = {}) {
            const auto found = lock::findLock(locks, {.targetProviderType = type,
                                                      .targetProviderConfig = config,
                                                      .targetSecretRef = name,
                                                      .clusterName = store});
            if (!found)
                return u"refused"_s;
            return *found ? lock::placeText((*found)->secret) : u"open"_s;
        };
        const QString vault = u"vault"_s;
        QCOMPARE(find(vault, u"prod/db"_s), u"vault eu kv/prod/db"_s);
        QCOMPARE(
            find(vault, u"db"_s, {{u"kvPrefix"_s, u"prod"_s}, {u"kvMount"_s, u"kv"_s}}, u"eu"_s),
            u"vault eu kv/prod/db"_s);
        QCOMPARE(find(u"aws-sm"_s, u"/shop/db"_s), u"aws-sm /shop/db"_s);
        for (const QString &name : {u"Prod/db"_s, u"/prod/db"_s, u" prod/db"_s, u"dev/../prod/db"_s,
                                    u"kv/prod/db"_s, u"prod\\db"_s, u"eu:prod/db"_s,
                                    u"vault/eu:kv//prod/db"_s, u"%70rod/db"_s, u"aws-sm:/db"_s})
            QCOMPARE(find(vault, name), u"refused"_s);
        QCOMPARE(find(u"Vault"_s, u"prod/db"_s), u"refused"_s);
        QCOMPARE(find(u"Vault"_s, u"db"_s, {{u"kvPrefix"_s, u"prod"_s}}), u"refused"_s);
        QCOMPARE(find(vault, u"prod/db"_s, {{u"kvMount"_s, u"kv/"_s}}), u"refused"_s);
        QCOMPARE(find(vault, u"prod/db"_s, {}, u"EU"_s), u"refused"_s);
        QCOMPARE(find(vault, u"prod/db"_s, {}, u"us"_s), u"open"_s);
        // This may be a former name of the locked store.
        QCOMPARE(find(vault, u"prod/db"_s, {}, u"default"_s), u"refused"_s);
        QVERIFY(lock::mayNameLockedSecret(locks, u"default:prod/db"_s));
        QCOMPARE(find(vault, u"dev/db"_s, {}, u"default"_s), u"open"_s);
        QVERIFY(!lock::findLock(
            locks,
            {.targetProviderType = vault, .targetSecretRef = u"prod/db"_s, .unnamedStore = true}));
        QCOMPARE(find(vault, u"production/db"_s), u"open"_s);
        QCOMPARE(find(u"file"_s, u"dev/db"_s), u"open"_s);
        locks.push_back(read(usualFile().replace("name: eu", "name: us")).value());
        QCOMPARE(find(vault, u"prod/db"_s), u"refused"_s);
        locks.push_back(read(usualFile().replace("cluster_name: eu,", "")).value());
        QCOMPARE(find(vault, u"prod/db"_s), u"vault kv/prod/db"_s);
        // The server calls this store `default`, but its orders have no store.
        for (const QString &store : {u"default"_s, u"default-2"_s, u"Default"_s, u" default/"_s})
            QCOMPARE(find(vault, u"prod/db"_s, {}, store), u"vault kv/prod/db"_s);
        locks.push_back(read(usualFile().replace("name: eu", "name: default")).value());
        QCOMPARE(find(vault, u"prod/db"_s, {}, u"default"_s), u"vault default kv/prod/db"_s);
    }

    void serverCannotResolveLockedNameToAnotherSecret()
    {
        const lock::OwnLocks locks{read(usualFile()).value()};
        const auto outcome = [&](const QString &name, const QString &store, const QString &path) {
            const api::Location resolved{.providerType = u"vault"_s,
                                         .clusterName = store,
                                         .kvMount = u"kv"_s,
                                         .effectiveRef = path};
            const auto typed = lock::typedSecretsOf(locks, name, resolved);
            if (!typed)
                return u"refused"_s;
            if (lock::findLockAt(locks, resolved).value())
                return u"sealed"_s;
            return lock::secretsToConfirm(locks, {resolved}, *typed).value().empty() ? u"plain"_s
                                                                                     : u"asked"_s;
        };
        for (const QString &name : {u"prod/db"_s, u"eu:prod/db"_s, u"vault/eu:kv//prod/db"_s,
                                    u"vault:prod/db"_s, u"kv/prod/db"_s}) {
            QCOMPARE(outcome(name, u"eu"_s, u"prod/db"_s), u"sealed"_s);
            QCOMPARE(outcome(name, u"us"_s, u"prod/db"_s), u"refused"_s);
            QCOMPARE(outcome(name, u"eu"_s, u"dev/db"_s), u"refused"_s);
            QCOMPARE(outcome(name, u"eu"_s, u"prod/other"_s), u"refused"_s);
        }
        QCOMPARE(outcome(u"vault/us:prod/db"_s, u"us"_s, u"prod/db"_s), u"plain"_s);
        QCOMPARE(outcome(u"vault/us:prod/db"_s, u"asia"_s, u"prod/db"_s), u"asked"_s);
        QCOMPARE(outcome(u"vault/us:prod/db"_s, u"eu"_s, u"prod/db"_s), u"refused"_s);
    }

    void storeNamedLikeNewerStoreTypeStaysLocked()
    {
        const lock::OwnLocks locks{read(usualFile().replace("name: eu", "name: other")).value()};
        const QString name = u"other:prod/db"_s;
        api::Location resolved{.providerType = u"vault"_s,
                               .clusterName = u"other"_s,
                               .kvMount = u"kv"_s,
                               .effectiveRef = u"prod/db"_s};
        QVERIFY(lock::typedSecretsOf(locks, name, resolved));
        resolved = {.providerType = u"other"_s, .effectiveRef = u"prod/db"_s};
        QVERIFY(!lock::typedSecretsOf(locks, name, resolved));
        // The name of an older type never means another type's unnamed store.
        const lock::OwnLocks unnamed{read(usualFile().replace("cluster_name: eu,", "")).value()};
        QVERIFY(!lock::mayNameLockedSecret(unnamed, u"aws-sm:prod/db"_s));
    }

    void requestDisplayingLockedNameIsTreatedAsLocked()
    {
        const lock::OwnLocks locks{read(usualFile()).value()};
        api::AccessRequest unverified{.targetProviderType = u"vault"_s,
                                      .targetSecretRef = u"prod/db"_s};
        unverified.effectiveRef = unverified.targetSecretRef;
        unverified.clusterName = u"us"_s;
        unverified.secretName = u"us:prod/db"_s;
        QVERIFY(!lock::mayBeLocked(locks, unverified));
        unverified.secretName = u"eu:prod/db"_s;
        QVERIFY(lock::mayBeLocked(locks, unverified));
    }

    void serverCannotShowOrderUnderAnotherSecretName()
    {
        lock::Order order = test::orderBy(u"carl"_s);
        order.secret.clusterName = u"eu"_s;
        api::AccessRequest unverified = lock::requestOf(order);
        unverified.requesterEmail = order.by;
        unverified.kvMount = order.secret.kvMount;
        unverified.effectiveRef = order.secret.effectiveRef;
        const auto titleWith = [&](const QString &name) {
            unverified.secretName = name;
            return lock::checkMatchesOrder(unverified, order) ? lock::titleNameOf(unverified)
                                                              : u"refused"_s;
        };
        for (const QString &name :
             {u"prod/db"_s, u"kv//prod/db"_s, u"eu:prod/db"_s, u"vault/eu:kv//prod/db"_s})
            QCOMPARE(titleWith(name), name);
        for (const QString &name : {u"dev/db"_s, u"eu:test//prod/db"_s, u"file:prod/db"_s,
                                    u"file/eu:prod/db"_s, u":prod/db"_s})
            QCOMPARE(titleWith(name), u"refused"_s);
        QCOMPARE(titleWith(QString()), u"prod/db"_s);
        // An honest server says this after the store was renamed.
        QCOMPARE(titleWith(u"test:prod/db"_s), u"vault/eu:kv//prod/db"_s);
        unverified.order.clear();
        QCOMPARE(lock::titleNameOf(unverified), u"test:prod/db"_s);
    }

    void replacingLockFileReportsLostLocksAndChangedKeys()
    {
        QVERIFY(lock::addOwnLock(read(usualFile()).value()));
        const lock::OwnLocks known = lock::readOwnLocks().value();
        const auto lossesOf = [&](const QByteArray &from, const QByteArray &to) {
            return lock::lossesOf(known, read(usualFile().replace(from, to)).value()).join(u'\n');
        };
        QCOMPARE(lossesOf("prod/", "pro"), QString());
        QVERIFY(
            lossesOf("prod/", "prod/a/").contains(u"vault eu kv/prod/ will no longer be locked"_s));
        QCOMPARE(lossesOf(keyLineOf(u"ana"_s), keyLineOf(u"eve"_s)),
                 u"ana@example.org has a new key."_s);
        QVERIFY(lossesOf("B6N8", "C6N8").startsWith(u"The agent's key will change"_s));
        QVERIFY(lock::addOwnLock(read(usualFile().replace("B6N8", "C6N8")).value()));
        QCOMPARE(lock::readOwnLocks().value().size(), 1U);
        QVERIFY(lock::readOwnLocks().value().front().agent != known.front().agent);
    }

    void keyNameCannotInjectLineIntoOrder()
    {
        const auto locked =
            lock::findLock({read(usualFile()).value()},
                           {.targetProviderType = u"vault"_s, .targetSecretRef = u"prod/db"_s});
        crypto::SystemRandom random;
        const auto make = [&](const QString &key) {
            return lock::makeOrder(locked.value().value(),
                                   lock::publicKeyOf(test::signingKeyOf(u"carl"_s)), {},
                                   {.keys = {key}}, core::SystemClock().now(), random);
        };
        QCOMPARE(make(u"A"_s).value().order.read, QStringList{u"A"_s});
        QVERIFY(!make(u"A\nread: B"_s));
    }

    void anOrderIsKeptFor30DaysAndNeverReplaced()
    {
        const lock::Order order = test::orderBy(u"carl"_s);
        const QUuid id = QUuid::createUuid();
        const core::SecretBytes down(32);
        QVERIFY(lock::prepareToKeep(order.made) && lock::keepOrder(id, order, down));
        QVERIFY(!lock::keepOrder(id, test::orderBy(u"carl"_s), down));
        QVERIFY(lock::prepareToKeep(order.until.plusSeconds(30 * 86'400)));
        QVERIFY(lock::findKeptOrder(id).value().value().order == order);
        QVERIFY(lock::prepareToKeep(order.until.plusSeconds(30 * 86'400 + 1)));
        QVERIFY(!lock::findKeptOrder(id).value());
    }
};

QTEST_GUILESS_MAIN(TestLockFile)
#include "tst_lock_file.moc"
