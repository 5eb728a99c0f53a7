// The one name of a secret: how it is written, and how it is read.
#include "shared/api/secret_name.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Reads words such as `vault/eu`. `~old` after one adds an alias, and `!` before it forgets the
/// store. Each Vault has the default mount `secret`.
api::SecretNames namesWith(const QString &words)
{
    std::vector<api::NamedStore> stores;
    for (QString word : words.split(u',', Qt::SkipEmptyParts)) {
        const bool isForgotten = word.startsWith(u'!');
        QStringList called = word.remove(u'!').section(u'/', 1).split(u'~');
        const QString type = word.section(u'/', 0, 0);
        const QString name = called.takeFirst();
        stores.push_back({.id = QUuid::createUuidV5(QUuid(), QString(type + u'/' + name)),
                          .providerType = type,
                          .name = name,
                          .aliases = called,
                          .defaultMount = type == "vault"_L1 ? u"secret"_s : QString(),
                          .isForgotten = isForgotten});
    }
    return api::SecretNames(std::move(stores));
}

/// Returns `STORES|MOUNT|PATH`, or the code of the error.
QString meaningOf(const api::SecretNames &names, const QString &text)
{
    const auto parts = api::readSecretName(text);
    if (!parts)
        return core::errorCodeName(parts.error().code).toString();
    const auto stores = names.storesOf(*parts);
    if (!stores)
        return core::errorCodeName(stores.error().code).toString();
    QStringList words;
    for (const api::NamedStore &store : *stores)
        words.append(store.providerType + u'/' + store.name);
    return QStringList{words.join(u','), parts->mount.value_or(QString()), parts->path}.join(u'|');
}

} // namespace

class TestSecretName : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void defaultStoreWithoutAgentIsNamedByTypeUnlessTypeHasAnotherStore()
    {
        const api::Location location{
            .providerType = u"file"_s, .clusterName = u"default"_s, .effectiveRef = u"db"_s};
        QCOMPARE(namesWith({}).nameOf(location), u"db"_s);
        QCOMPARE(namesWith(u"vault/default~"_s).nameOf(location), u"file:db"_s);
        QCOMPARE(namesWith(u"file/eu"_s).nameOf(location), u"default:db"_s);
    }

    void formattedNameResolvesBackToSameLocation_data()
    {
        QTest::addColumn<QString>("stores");
        QTest::addColumn<QString>("place");
        QTest::addColumn<QString>("name");
        const auto row = [](const char *stores, const char *place, const char *name) {
            QTest::addRow("%s with %s", place, stores)
                << QString::fromUtf8(stores) << QString::fromUtf8(place) << QString::fromUtf8(name);
        };
        row("vault/eu", "vault/eu||shop/db", "shop/db");
        row("vault/eu", "vault/eu|team|shop/pay", "team//shop/pay");
        row("vault/eu,!file/", "vault/eu||shop/db", "shop/db");
        row("vault/eu,vault/us", "vault/eu||shop/db", "eu:shop/db");
        row("vault/eu,vault/us", "vault/eu|team|shop/pay", "eu:team//shop/pay");
        row("vault/eu,vault/us", "vault/eu|teams/shop|pay", "eu:teams/shop//pay");
        row("vault/eu,vault/us", "vault/eu||shop/", "eu:shop/");
        row("vault/eu,vault/us", "vault/eu|team|", "eu:team//");
        row("vault/,vault/us", "vault/||shop/db", "vault:shop/db");
        row("vault/eu,file/eu", "vault/eu||shop/db", "vault/eu:shop/db");
        row("vault/eu,file/de~eu", "vault/eu||shop/db", "vault/eu:shop/db");
        row("vault/eu,vault/us,!file/eu", "vault/eu||shop/db", "vault/eu:shop/db");
        row("vault/vault,vault/us", "vault/vault||db", "vault/vault:db");
        row("vault/,file/vault", "vault/||db", "vault/:db");
        row("vault/,file/vault", "file/vault||db", "file/vault:db");
        row("aws-sm/eu,file/", "aws-sm/eu||/prod/db", "eu:/prod/db");
        row("aws-sm/eu", "aws-sm/eu||/prod/db", "/prod/db");
        row("aws-sm/eu", "aws-sm/eu||a///b", "a/%2F%2Fb");
        row("vault/eu", "vault/eu|team|/db", "team///db");
        row("vault/eu", "vault/eu|team/|db", "team%2F//db");
        row("file/eu", "file/eu||eu:100%41", "eu%3A100%2541");
        row("file/eu", "file/eu|| é b ", "%20é b%20");
        row("file/a/b: c,vault/", "file/a/b: c||db", "a%2Fb%3A%20c:db");
    }

    void formattedNameResolvesBackToSameLocation()
    {
        QFETCH(QString, stores);
        QFETCH(QString, place);
        QFETCH(QString, name);
        const api::SecretNames names = namesWith(stores);
        const QStringList parts = place.split(u'|');
        const api::Location location{.providerType = parts[0].section(u'/', 0, 0),
                                     .clusterName = parts[0].section(u'/', 1),
                                     .kvMount = parts[1],
                                     .effectiveRef = parts[2]};
        QCOMPARE(names.nameOf(location), name);
        QCOMPARE(meaningOf(names, name), place);
        QCOMPARE(meaningOf(names, names.longNameOf(location)), place);
    }

    void validNamesAreParsedAndInvalidOnesRejected_data()
    {
        QTest::addColumn<QString>("stores");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("meaning");
        const auto row = [](const char *stores, const char *text, const char *meaning) {
            QTest::addRow("%s with %s", text, stores)
                << QString::fromUtf8(stores) << QString::fromUtf8(text)
                << QString::fromUtf8(meaning);
        };
        row("vault/eu", " eu:shop/db ", "vault/eu||shop/db");
        row("vault/eu,vault/us,!file/", "shop/db", "vault/eu,vault/us||shop/db");
        row("vault/eu,vault/us,file/", "vault:db", "vault/eu,vault/us||db");
        row("vault/eu~old,vault/us", "old:db", "vault/eu||db");
        row("vault/eu~,vault/us", "vault:db", "vault/eu||db");
        row("file/", "100%", "file/||100%");
        row("file/", "%c3%A9", "file/||é");
        row("vault/eu,file/eu", "eu:db", "cluster_ambiguous");
        row("vault/,file/vault", "vault:db", "cluster_ambiguous");
        row("vault/eu,file/vault", "vault:db", "cluster_ambiguous");
        row("vault/eu,!vault/", "vault:db", "invalid_target");
        row("vault/eu,!vault/us", "us:db", "invalid_target");
        for (const char *text : {"EU:db", "asia:db", "file:db", "file/eu:db", "vault/:db", ":db",
                                 "/eu:db", "eu://db", "//db", "a%00b", "a%FFb"})
            row("vault/eu", text, "invalid_target");
    }

    void validNamesAreParsedAndInvalidOnesRejected()
    {
        QFETCH(QString, stores);
        QFETCH(QString, text);
        QFETCH(QString, meaning);
        QCOMPARE(meaningOf(namesWith(stores), text), meaning);
    }

    void namePartsHaveSameLengthLimitsAsRequests()
    {
        const QString path = u"a/"_s.repeated(511) + u"bb"_s;
        const QString mount(512, u'm');
        const QString store(253, u's');
        for (const QString &name : QStringList{path, store + u':' + mount + u"//"_s + path,
                                               mount + u"/data/"_s + path, u"%41"_s.repeated(1024)})
            QVERIFY(api::readSecretName(name));
        for (const QString &name :
             QStringList{u"a/"_s.repeated(600), QString(513, u'ä'), u"m//a"_s + path,
                         mount + u"m//a"_s, store + u"s:a"_s})
            QCOMPARE(api::readSecretName(name).error().code, core::ErrorCode::InvalidTarget);
    }

    void nameInRequestUsesCurrentStoreName()
    {
        const api::SecretNames names = namesWith(u"vault/eu,vault/,file/eu2"_s);
        const auto nameOf = [&](const QString &typed, const std::optional<QUuid> &store) {
            return names.nameOf({.providerType = u"vault"_s,
                                 .clusterName = typed,
                                 .kvMount = u"secret"_s,
                                 .effectiveRef = u"db"_s},
                                store);
        };
        QCOMPARE(nameOf(u"former"_s, QUuid::createUuidV5(QUuid(), u"vault/eu"_s)), u"eu:db"_s);
        // Without a store, its name must not be that of another secret.
        QCOMPARE(nameOf(u"asia"_s, {}), u"asia:secret//db"_s);
        QCOMPARE(nameOf(u"eu2"_s, {}), u"vault/eu2:secret//db"_s);
        QCOMPARE(meaningOf(names, nameOf({}, {})), u"invalid_target"_s);
    }

    void searchParsesSecretNamesAndKeepsOtherWords()
    {
        const api::NameSearch search =
            namesWith(u"vault/eu,vault/us"_s)
                .searchFor({u"12:30"_s, u"eu:team//a%3Ab"_s, u"https://x/y"_s, u"us:"_s});
        QCOMPARE(search.words,
                 (QStringList{u"12:30"_s, u"team/a:b"_s, u"https://x/y"_s, u"us:"_s}));
        QVERIFY(search.storeId == QUuid::createUuidV5(QUuid(), u"vault/eu"_s));
    }
};

QTEST_GUILESS_MAIN(TestSecretName)
#include "tst_secret_name.moc"
