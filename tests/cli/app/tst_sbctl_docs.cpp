// docs/reference/sbctl.md and docs/sbctl-commands.md match the program.
#include "cli/core/help_text.h"
#include "cli/terminal/exit_codes.h"

#include <QDirIterator>
#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestSbctlDocs : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void commandReferenceIsUpToDate()
    {
        const QStringList page = pageOf(u"sbctl-commands.md"_s).split(u'\n');
        const QStringList now = cli::commandsAsMarkdown().split(u'\n');
        for (qsizetype at = 0; at < std::max(page.size(), now.size()); ++at)
            QVERIFY2(page.value(at) == now.value(at),
                     qPrintable(u"Run sbctl help --markdown > docs/sbctl-commands.md. Line %1 is "
                                u"“%2” instead of “%3”."_s.arg(QString::number(at + 1),
                                                               page.value(at), now.value(at))));
    }

    /// An Invocation has these options as `--store` and `--reason`, whatever was typed.
    void optionAliasesAppearOnlyInCommandTable()
    {
        QStringList naming;
        QDirIterator files(qEnvironmentVariable("SB_SOURCE_DIR") + u"/cli"_s,
                           QStringList{u"*.cpp"_s, u"*.h"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray code = file.readAll();
            if (code.contains("\"--cluster\"") || code.contains("\"--justification\""))
                naming.append(files.fileName());
        }
        QCOMPARE(naming.join(u' '), u"command_table.cpp"_s);
    }

    void everyExitCodeIsDocumented()
    {
        const QString page = pageOf(u"reference/sbctl.md"_s);
        const QString help = cli::fullHelpText();
        for (const int code :
             {cli::exit_codes::done, cli::exit_codes::refused, cli::exit_codes::usage,
              cli::exit_codes::notLoggedIn, cli::exit_codes::forbidden, cli::exit_codes::notFound,
              cli::exit_codes::conflict, cli::exit_codes::unavailable, cli::exit_codes::weaker}) {
            QVERIFY2(page.contains(u"\n| %1 | "_s.arg(code)), qPrintable(QString::number(code)));
            QVERIFY2(help.contains(u"\n  %1  "_s.arg(code)), qPrintable(QString::number(code)));
        }
        QVERIFY(!page.contains(u"\n| 9 | "_s) && !help.contains(u"\n  9  "_s));
    }

private:
    static QString pageOf(const QString &name)
    {
        QFile file(qEnvironmentVariable("SB_SOURCE_DIR") + u"/docs/"_s + name);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
};

QTEST_GUILESS_MAIN(TestSbctlDocs)
#include "tst_sbctl_docs.moc"
