#include "shared/api/location.h"
#include "shared/api/store_rules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::api;

class TestStoreRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void locationIsNormalizedPerStoreType()
    {
        const QString vault = u"vault"_s;
        const QString db = u"Db"_s;
        const QJsonObject options{{u"kvMount"_s, u"kv"_s}, {u"kvPrefix"_s, u"Prod"_s}};
        const QJsonObject empty{{u"kvMount"_s, u""_s}, {u"kvPrefix"_s, u""_s}};
        QCOMPARE(locationOf(vault, u"eu"_s, options, db),
                 (Location{vault, u"eu"_s, u"kv"_s, u"Prod/Db"_s}));
        QCOMPARE(locationOf(vault, {}, empty, db),
                 (Location{.providerType = vault, .effectiveRef = db}));
        QCOMPARE(locationOf(u"file"_s, {}, options, db),
                 (Location{.providerType = u"file"_s, .effectiveRef = db}));
        QCOMPARE(locationOf(u"azure-kv"_s, {}, {}, db).effectiveRef, u"db"_s);
    }

    void validatesSecretNamesPerStoreType_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isPossible");
        const auto row = [](const char *what, const QString &type, const QString &name,
                            bool isPossible) { QTest::newRow(what) << type << name << isPossible; };
        const QString kubernetes = u"kubernetes"_s;
        const QString aws = u"aws-sm"_s;
        row("kubernetes", kubernetes, u"shop/database"_s, true);
        row("kubernetes, dots", kubernetes, u"shop/database.v2.example.org"_s, true);
        row("kubernetes, digits", kubernetes, u"1/2"_s, true);
        row("kubernetes, longest", kubernetes, u"shop/"_s + QString(253, u'a'), true);
        row("kubernetes, too long", kubernetes, u"shop/"_s + QString(254, u'a'), false);
        row("kubernetes, long namespace", kubernetes, QString(64, u'a') + u"/database"_s, false);
        row("kubernetes, no namespace", kubernetes, u"database"_s, false);
        row("kubernetes, three parts", kubernetes, u"shop/web/database"_s, false);
        row("kubernetes, capitals", kubernetes, u"shop/Database"_s, false);
        row("kubernetes, underscore", kubernetes, u"shop/data_base"_s, false);
        row("kubernetes, two dots", kubernetes, u"shop/data..base"_s, false);
        row("kubernetes, ends with a line break", kubernetes, u"shop/database\n"_s, false);
        row("aws", aws, u"/prod/db_1+a=b.c@d-e"_s, true);
        row("aws, longest", aws, QString(512, u'a'), true);
        row("aws, too long", aws, QString(513, u'a'), false);
        row("aws, made by a service", aws, u"rds!cluster-0a1b"_s, true);
        row("aws, exclamation mark", aws, u"prod/db!"_s, false);
        const QString parameters = u"aws-params"_s;
        row("parameter", parameters, u"/shop/.env/DB_pass-1"_s, true);
        row("parameter, longest", parameters, u'/' + QString(949, u'a'), true);
        row("parameter, too long", parameters, u'/' + QString(950, u'a'), false);
        row("parameter, line break", parameters, u"/shop\n"_s, false);
        row("parameter, way up", parameters, u"/dev/../shop"_s, false);
        row("parameter, reserved", parameters, u"/Aws/reference/secretsmanager/db"_s, false);
        row("vault, signs", u"vault"_s, u"no#1/100%/why?/back\\slash/..a"_s, true);
        row("vault, encoded slash", u"vault"_s, u"prod%2fdb"_s, false);
        row("vault, way up by a backslash", u"vault"_s, u"dev/..\\prod/db"_s, false);
        row("aws, blank", aws, u"prod/my db"_s, false);
        row("aws, umlaut", aws, u"prod/schlüssel"_s, false);
        row("file, ends with .json", u"file"_s, u"a/.b.json"_s, true);
        row("file, below .json", u"file"_s, u"a.json/b"_s, false);
        row("file, below a dot", u"file"_s, u"a/.git/b"_s, false);
        row("vault", u"vault"_s, u"Team A/Schlüssel"_s, true);
        row("file", u"file"_s, u"Team A/Schlüssel"_s, true);
    }

    void validatesSecretNamesPerStoreType()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, name);
        QFETCH(const bool, isPossible);
        QCOMPARE(validateStoreName(type, name).isEmpty(), isPossible);
    }

    void validatesKubernetesKeyNames()
    {
        for (const auto &key :
             {u"PASSWORD"_s, u"tls.crt"_s, u".dockerconfigjson"_s, u"a-b_c"_s, QString(253, u'a')})
            QCOMPARE(validateStoreKey(u"kubernetes", key), QString());
        for (const auto &key : {u"MY PASSWORD"_s, u"a/b"_s, u"."_s, u".."_s, u"..a"_s,
                                u"schlüssel"_s, QString(254, u'a'), u"a\n"_s, QString()}) {
            QVERIFY2(!validateStoreKey(u"kubernetes", key).isEmpty(), qPrintable(key));
            QCOMPARE(validateStoreKey(u"vault", key), QString());
        }
        QCOMPARE(validateStoreKey(u"kubernetes", u"MY PASSWORD"_s),
                 u"Kubernetes does not accept the key “MY PASSWORD”. Use up to 253 letters, "
                 "digits, “.”, “-” and “_”."_s);
    }

    void binaryValuesAreAllowedOnlyWhereStoreSupportsThem()
    {
        const auto text = core::SecretBytes::copyOf("gr\xC3\xBC\xC3\x9F");
        const auto latin = core::SecretBytes::copyOf("gr\xFC\xDF");
        const auto zero = core::SecretBytes::copyOf(std::string_view("a\0b", 3));
        for (const auto *type : {u"vault", u"aws-sm", u"file", u"kubernetes"}) {
            const bool isJson = QStringView(type) != u"kubernetes";
            QCOMPARE(validateStoreValue(type, u"K"_s, text, 1), QString());
            QCOMPARE(validateStoreValue(type, u"K"_s, latin, 1).isEmpty(), !isJson);
            QCOMPARE(validateStoreValue(type, u"K"_s, zero, 1).isEmpty(), !isJson);
        }
        // A secret of AWS that is no JSON object has this only key, and can hold bytes.
        QCOMPARE(validateStoreValue(u"aws-sm", u"value"_s, latin, 1), QString());
        QVERIFY(!validateStoreValue(u"aws-sm", u"value"_s, latin, 2).isEmpty());
        QVERIFY(!validateStoreValue(u"vault", u"value"_s, latin, 1).isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestStoreRules)
#include "tst_store_rules.moc"
