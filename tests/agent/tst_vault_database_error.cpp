// Errors of Vault's database engine, as OpenBao 2.7 reports them for PostgreSQL and MariaDB.
#include "agent/vault/vault_database_error.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestVaultDatabaseError : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void errorsAreStrippedOfSqlAndClassified_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("logged");
        QTest::addColumn<bool>("isUnreachable");
        const auto cut = [](const char *name, const char *error, const char *logged) {
            QTest::newRow(name) << QString::fromUtf8(error) << QString::fromUtf8(logged) << false;
        };
        const auto kept = [](const char *name, const char *error, bool isUnreachable) {
            QTest::newRow(name) << u"1 error occurred:\n\t* %1\n\n"_s.arg(QString::fromUtf8(error))
                                << QString::fromUtf8(error) << isUnreachable;
        };
        cut("MariaDB syntax", "Error 1064 (42000): use near 'WIT BY 'Pw-1'' at line 1",
            "Error 1064 (42000): use near …");
        cut("PostgreSQL syntax", "syntax error at or near \"'Pw-1'\" (SQLSTATE 42601)",
            "syntax error at or near … (SQLSTATE 42601)");
        cut("part of a password", "syntax error at or near \"pw\"", "syntax error at or near …");
        cut("password as a name", "role \"Pw-1\" does not exist", "role …");
        cut("statement without quotes", "failed: create user a identified by Pw1",
            "failed: create user a …");
        cut("dollar quotes", "failed: DO $x$ Pw-1 $x$", "failed: DO …");
        cut("quoted connection error", "use near 'dial tcp'", "use near …");
        kept("missing table",
             "failed to execute query: ERROR: relation \"nope\" does not exist (SQLSTATE 42P01)",
             false);
        kept("refused grant",
             "Error 1044 (42000): Access denied for user 'openbao'@'%' to database 'other'", false);
        kept("refused global grant",
             "Error 1045 (28000): Access denied for user 'openbao'@'%' (using password: YES)",
             false);
        kept("long name",
             "Error 1470 (HY000): String 'dora-x4k2m9qa' is too long for user name (should be no "
             "longer than 32)",
             false);
        kept("apostrophe", "Error 1146 (42S02): Table 'shop.nope' doesn't exist", false);
        kept("role not allowed", "\"hr-read\" is not an allowed role", false);
        kept("broken connection", "invalid connection", false);
        kept("MariaDB down", "dial tcp 127.0.0.1:3306: connect: connection refused", true);
        kept("PostgreSQL down",
             "unable to start transaction: failed to connect to `user=openbao database=shop`: dial "
             "error",
             true);
        kept("first connection", "error verifying - ping: driver: bad connection", true);
    }

    void errorsAreStrippedOfSqlAndClassified()
    {
        QFETCH(const QString, error);
        const QString logged = agent::withoutQuotedSql(error);
        QTEST(logged, "logged");
        QTEST(agent::isDatabaseUnreachable(logged), "isUnreachable");
    }
};

QTEST_GUILESS_MAIN(TestVaultDatabaseError)
#include "tst_vault_database_error.moc"
