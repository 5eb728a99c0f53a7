// A released migration never changes. Databases store its SHA-256 and reject a server with a
// different copy. sql/migrations/SHA256SUMS contains the released sums.
#include "tests/architecture/source_tree.h"

#include <map>

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestMigrationSums : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyMigrationMatchesItsChecksum()
    {
        std::map<QString, QByteArray> sums;
        for (const QString &line :
             sourceText(u"sql/migrations/SHA256SUMS"_s).split(u'\n', Qt::SkipEmptyParts))
            sums.emplace(line.section(u"  "_s, 1), line.section(u"  "_s, 0, 0).toLatin1());
        const QDir folder(sourceRoot() + u"/sql/migrations"_s);
        const QStringList names = folder.entryList({u"0*.sql"_s}, QDir::Files, QDir::Name);
        QVERIFY(names.size() >= 20);
        for (const QString &name : names) {
            const auto sum = sums.find(name);
            QVERIFY2(
                sum != sums.end(),
                qPrintable(u"%1 is new? Then add its line: (cd sql/migrations && sha256sum %1 >> "
                           "SHA256SUMS)"_s.arg(name)));
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray now =
                QCryptographicHash::hash(file.readAll(), QCryptographicHash::Sha256).toHex();
            QVERIFY2(now == sum->second,
                     qPrintable(name + u" was edited; every database that has it would refuse to "
                                       "start. Put it back and write a new migration."_s));
            sums.erase(sum);
        }
        QVERIFY2(sums.empty(), qPrintable(sums.empty() ? QString() : sums.begin()->first));
    }
};

QTEST_APPLESS_MAIN(TestMigrationSums)
#include "tst_migration_sums.moc"
