// Parsing, help and completion, without a server.
#include "cli/app/completion.h"
#include "cli/core/arguments.h"
#include "cli/core/help_text.h"
#include "cli/terminal/time_input.h"
#include "shared/api/workflow.h"
#include "shared/core/nearest_word.h"
#include "shared/core/timestamp_text.h"

#include <map>

#include <QJsonArray>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using cli::Candidate;
using cli::Completion;
using cli::NameQuery;

namespace {

QString errorOf(const QString &line)
{
    const auto parsed = cli::parseArguments(QProcess::splitCommand(line));
    return parsed ? QString() : parsed.error().message;
}

QStringList valuesOf(const Completion &completion)
{
    QStringList values;
    for (const Candidate &candidate : completion.candidates)
        values.append(candidate.value);
    return values;
}

/// Returns one name for each kind, and records the queries.
QStringList completed(const QString &line, NameQuery *asked = nullptr)
{
    QStringList words = QProcess::splitCommand(line);
    if (line.isEmpty() || line.endsWith(u' '))
        words.append(QString());
    return valuesOf(cli::completionOf(words, [&](const NameQuery &query) {
        if (asked)
            *asked = query;
        return std::vector<Candidate>{{.value = u"some "_s + query.kind}};
    }));
}

} // namespace

class TestCommandLine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyCommandHasSummaryExamplesAndConsistentOptions();
    void examplesAreValid();
    void everySettingOfAWorkflowHasAnOption();
    void invalidCommandLineGetsHelpfulError_data();
    void invalidCommandLineGetsHelpfulError();
    void optionsAreParsedInAnyPositionAndForm();
    void clusterAndJustificationAreAliasesForStoreAndReason();
    void suggestsClosestNameForTypo();
    void helpIsGroupedByCommand();
    void completionOffersExpectedCandidates_data();
    void completionOffersExpectedCandidates();
    void completionQueryIncludesPrecedingArguments();
    void completionOutputEscapesOrDropsNewlines();
    void parsesValidDurationsAndRejectsOthers_data();
    void parsesValidDurationsAndRejectsOthers();
    void parsesAbsoluteAndRelativeTimes();
};

void TestCommandLine::everyCommandHasSummaryExamplesAndConsistentOptions()
{
    std::map<QString, bool> takesValue;
    for (const cli::Command &command : cli::commandTable()) {
        const QByteArray name = command.words.join(u' ').toUtf8();
        const QString summary = cli::summaryOf(command);
        QVERIFY2(summary.front().isUpper() && !summary.endsWith(u'.'), name.constData());
        QVERIFY2(!command.examples.isEmpty(), name.constData());
        QVERIFY2(bool(command.run) != bool(command.runAlone), name.constData());
        for (const cli::Option &option : command.options) {
            QVERIFY2(option.help.front().isUpper() && !option.help.endsWith(u'.'),
                     (name + ' ' + option.name.toUtf8()).constData());
            // An option may stand before its command, where the parser must guess whether a value
            // follows. Only these must follow their command.
            if (option.name == "--on"_L1 ||
                (name == "unprotect" && option.name == "--environment"_L1))
                continue;
            const bool hasValue = !option.valueName.isEmpty();
            const auto [known, isNew] = takesValue.emplace(option.name, hasValue);
            QVERIFY2(isNew || known->second == hasValue, option.name.toUtf8().constData());
        }
        // Every command is in the list of sbctl help --all.
        QVERIFY2(cli::fullHelpText().contains(u"\n  "_s + command.words.first() + u' '),
                 name.constData());
    }
}

void TestCommandLine::everySettingOfAWorkflowHasAnOption()
{
    std::size_t settings = 0;
    api::forEachField<api::Workflow>([&](const auto &field) {
        if (field.isCreatable())
            ++settings;
    });
    // The name is an argument, and --yes is no setting.
    std::vector<cli::Option> options = cli::findCommand({u"workflow"_s, u"create"_s})->options;
    std::erase_if(options, [](const cli::Option &option) { return option.name == "--yes"_L1; });
    QCOMPARE(options.size(), settings - 1);
}

void TestCommandLine::examplesAreValid()
{
    for (const cli::Command &command : cli::commandTable()) {
        for (const QString &example : command.examples) {
            // Redirections and substitutions belong to the shell.
            const QString line = example.section(u" > "_s, 0, 0).section(u" < "_s, 0, 0);
            if (line.startsWith(u"source <("_s))
                continue;
            const qsizetype start = line.indexOf(u"sbctl "_s);
            QVERIFY2(start >= 0, qPrintable(example));
            // Unlike a shell, splitCommand() drops an empty word.
            const QString emptyWord = u"<empty>"_s;
            QStringList words =
                QProcess::splitCommand(line.mid(start + 6).replace(u"\"\""_s, emptyWord));
            const auto parsed = cli::parseArguments(words.replaceInStrings(emptyWord, QString()));
            QVERIFY2(parsed && parsed->command == &command, qPrintable(example));
        }
    }
}

void TestCommandLine::invalidCommandLineGetsHelpfulError_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("message");
    const auto row = [](const char *line, const QString &message) {
        QTest::newRow(line) << QString::fromLatin1(line) << message;
    };
    row("requst list", u"Unknown command “requst”. Did you mean “sbctl request list”?"_s);
    row("request lst", u"Unknown command “request lst”. Did you mean “sbctl request list”?"_s);
    row("rule list", u"Unknown command “rule”. Did you mean “sbctl policy list”?"_s);
    row("rules", u"Unknown command “rules”. Did you mean “sbctl policy”?"_s);
    row("requests", u"Unknown command “requests”. Did you mean “sbctl request”?"_s);
    row("user create x@y", u"Unknown command “user create”. Did you mean “sbctl user add”?"_s);
    row("audit exprt", u"Unknown command “audit exprt”. Did you mean “sbctl audit export”?"_s);
    row("token fly", u"Unknown command “token fly”. Use token list, create or revoke."_s);
    row("bicycle", u"Unknown command “bicycle”. Run “sbctl help --all” to see all commands."_s);
    row("cancel 1f0c", u"Unknown command “cancel”. Did you mean “sbctl request cancel”?"_s);
    row("watch", u"Unknown command “watch”. Did you mean “sbctl request watch”?"_s);
    row("history db", u"Unknown command “history”. Did you mean “sbctl secret history”?"_s);
    row("status",
        u"Unknown command “status”. Did you mean “sbctl second-factor status” or “sbctl kms status”?"_s);
    row("approve 1f0c -m",
        u"“sbctl approve” has no option “-m”. Run “sbctl approve --help” to see its options."_s);
    row("-v", u"“sbctl” has no option “-v”. Did you mean “--version”?"_s);
    row("-O", u"“sbctl” has no option “-O”. Did you mean “-o”?"_s);
    // An unset variable must not turn the store type into the name of a secret.
    row("request patch vault --generate A",
        u"Missing argument <secret>.\nUsage: sbctl request patch <provider> <secret> [options]"_s);
    row("request read",
        u"Missing argument <name>.\nUsage: sbctl request read <name> [key]... [options]"_s);
    row("policy simulate shop/db A",
        u"Too many arguments.\nUsage: sbctl policy simulate <name> [options]"_s);
    row("job list --statsu x",
        u"“sbctl job list” has no option “--statsu”. Did you mean “--status”?"_s);
    row("--halp", u"“sbctl” has no option “--halp”. Did you mean “--help”?"_s);
    row("job list --zebra", u"“sbctl job list” has no option “--zebra”. Run “sbctl job list "
                            u"--help” to see its options."_s);
    row("policy simulate vault db --type pach",
        u"Unknown value “pach” for --type. Did you mean “patch”? Use patch or read."_s);
    row("job list -limit 5", u"“sbctl job list” has no option “-limit”. Did you mean “--limit”?"_s);
    row("job list --limit", u"--limit requires a value: --limit N"_s);
    row("user add a@b --service=yes", u"--service does not take a value."_s);
    row("job list --limit 1 --limit 2", u"--limit can only be specified once."_s);
    row("role show", u"Missing argument <role>.\nUsage: sbctl role show <role>"_s);
    // A password that was typed by mistake must not get into a log.
    row("change db PASSWORD -hunter2",
        u"“sbctl change” has no such option. Run “sbctl change --help” to see its options."_s);
    row("read db --reasn x", u"“sbctl read” has no such option. Did you mean “--reason”?"_s);
    row("user set-password me hunter2",
        u"Too many arguments.\nUsage: sbctl user set-password <user> [options]"_s);
}

void TestCommandLine::invalidCommandLineGetsHelpfulError()
{
    QFETCH(QString, line);
    QTEST(errorOf(line), "message");
}

void TestCommandLine::optionsAreParsedInAnyPositionAndForm()
{
    for (const char *line : {"job list --limit 5 -o json", "-ojson job list --limit=5",
                             "job -o=json list --limit 5", "--limit 5 -o json -- job list"}) {
        const auto parsed = cli::parseArguments(QProcess::splitCommand(QString::fromLatin1(line)));
        QVERIFY2(parsed && parsed->command, line);
        QCOMPARE(parsed->command->words, (QStringList{u"job"_s, u"list"_s}));
        QCOMPARE(parsed->invocation.value(u"--limit"_s), u"5"_s);
        QCOMPARE(parsed->invocation.value(u"-o"_s), u"json"_s);
    }
}

void TestCommandLine::clusterAndJustificationAreAliasesForStoreAndReason()
{
    for (const cli::Command &command : cli::commandTable()) {
        for (const auto &[former, now] : {std::pair(u"--cluster"_s, u"--store"_s),
                                          std::pair(u"--justification"_s, u"--reason"_s)}) {
            QVERIFY2(cli::findOption(&command, former) == cli::findOption(&command, now),
                     qPrintable(command.words.join(u' ')));
            QVERIFY2(!cli::helpText(command.words).contains(former + u' '),
                     qPrintable(command.words.join(u' ')));
        }
    }
    const auto parsed = cli::parseArguments(
        QProcess::splitCommand(u"request read vault db --cluster eu --justification 12"_s));
    QVERIFY(parsed);
    QCOMPARE(parsed->invocation.value(u"--store"_s), u"eu"_s);
    QCOMPARE(parsed->invocation.value(u"--reason"_s), u"12"_s);
}

void TestCommandLine::suggestsClosestNameForTypo()
{
    const QStringList names{u"shop"_s, u"shop-approver"_s, u"Production"_s};
    QCOMPARE(core::nearestWord(u"sohp"_s, names), u"shop"_s);
    QCOMPARE(core::nearestWord(u"producton"_s, names), u"Production"_s);
    QCOMPARE(core::nearestWord(u"prod"_s, names), u"Production"_s);
    QCOMPARE(core::nearestWord(u"zebra"_s, names), QString());
    QCOMPARE(core::nearestWord(QString(), names), QString());
}

void TestCommandLine::helpIsGroupedByCommand()
{
    const QString all = cli::fullHelpText();
    QVERIFY2(all.indexOf(u"\n  request ") < all.indexOf(u"\n  user "), qPrintable(all));
    const QString group = cli::helpText({u"token"_s});
    QVERIFY2(group.contains(u"\n  token revoke <user> [token]"), qPrintable(group));
    const QString both = cli::helpText({u"audit"_s});
    QVERIFY2(both.contains(u"--actor") && both.contains(u"\n  audit export "), qPrintable(both));
    const QString one = cli::helpText({u"audit"_s, u"export"_s});
    QVERIFY2(one.contains(u"\n  sbctl audit export [options]\n") && one.contains(u"--since"),
             qPrintable(one));
    for (const cli::Command &command : cli::commandTable()) {
        for (const QString &line : cli::helpText(command.words).split(u'\n'))
            QVERIFY2(line.size() <= 80 || line.contains(u"sbctl "), qPrintable(line));
    }
    QCOMPARE(cli::commandsAsJson({u"token"_s})[u"commands"].toArray().size(), 3);
    QCOMPARE(cli::commandsAsJson({u"token"_s, u"list"_s})[u"commands"][0][u"command"].toString(),
             u"token list"_s);
}

void TestCommandLine::completionOffersExpectedCandidates_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QStringList>("values");
    const auto row = [](const char *line, const QStringList &values) {
        QTest::newRow(line) << QString::fromLatin1(line) << values;
    };
    row("to", {u"token"_s});
    row("token ", {u"list"_s, u"create"_s, u"revoke"_s});
    row("-o json token l", {u"list"_s});
    row("role show ", {u"some role"_s});
    row("role show SOME", {u"some role"_s});
    row("role show x ", {});
    row("policy create x --wo", {u"--workflow"_s});
    row("policy create x --workflow ", {u"some workflow"_s});
    row("policy create x --workflow=", {u"--workflow=some workflow"_s});
    row("policy create x --enabled y", {u"yes"_s});
    row("policy create x --match pro", {u"project="_s, u"provider_type="_s});
    row("policy create x --match project=", {u"project=some project"_s});
    row("policy create x --match provider_type=v",
        {u"provider_type=vault"_s, u"provider_type=vault-db"_s});
    row("policy create x --enabled yes --en", {});
    row("environment delete ", {u"some project/environment"_s});
    row("policy simulate f", {u"file"_s});
    row("policy simulate s", {u"some name"_s});
    row("request read file ", {u"some secret"_s});
    row("request read shop/db ", {u"some key"_s});
    row("-o ", {u"table"_s, u"json"_s});
    row("audit ", {u"export"_s, u"mirror"_s});
    row("login ", {u"some email"_s});
}

void TestCommandLine::completionOffersExpectedCandidates()
{
    QFETCH(QString, line);
    QTEST(completed(line), "values");
}

void TestCommandLine::completionQueryIncludesPrecedingArguments()
{
    NameQuery asked;
    completed(u"token revoke --server x me lap"_s, &asked);
    QCOMPARE(asked.kind, u"token"_s);
    QCOMPARE(asked.begun, u"lap"_s);
    QCOMPARE(asked.command, (QStringList{u"token"_s, u"revoke"_s}));
    QCOMPARE(asked.positionals.value(u"user"_s), u"me"_s);
    const cli::NameSource none = [](const NameQuery &) { return std::vector<Candidate>(); };
    QVERIFY(cli::completionOf({u"--ca-file"_s, u""_s}, none).wantsFiles);
}

void TestCommandLine::completionOutputEscapesOrDropsNewlines()
{
    const QString text = cli::completionText(
        {.candidates = {{u"a"_s, u"two\nlines"_s}, {u"b\nc"_s, {}}, {u"d e"_s, {}}}});
    QCOMPARE(text, u"a\ttwo\\u000alines\nd e\n"_s);
    QCOMPARE(cli::completionText({.wantsFiles = true}), u":files\n"_s);
}

void TestCommandLine::parsesValidDurationsAndRejectsOthers_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<int>("seconds");
    QTest::newRow("seconds") << u"600"_s << 600;
    QTest::newRow("days") << u"14d"_s << 14 * 86'400;
    QTest::newRow("days and hours") << u"1d12h"_s << 129'600;
    QTest::newRow("hours and minutes") << u"1h30m"_s << 5400;
    for (const char *text : {"", "d", "-1", "-1d", "1x", "1.5", "d12h", "1h 30m", "500ms", "two"})
        QTest::newRow(text) << QString::fromLatin1(text) << -1;
}

void TestCommandLine::parsesValidDurationsAndRejectsOthers()
{
    QFETCH(QString, text);
    const auto duration = cli::durationFromInput(text);
    QTEST(duration ? int(duration->count()) : -1, "seconds");
}

void TestCommandLine::parsesAbsoluteAndRelativeTimes()
{
    const core::Timestamp now = core::timestampFromText(u"2026-03-31T08:00:00Z").value();
    const auto textOf = [&](const QString &text) {
        const auto time = cli::timeFromInput(text, now);
        return time ? QString::fromLatin1(core::toTextTs(*time)) : QString();
    };
    QCOMPARE(textOf(u"2026-03-30T10:00:00+02:00"_s), u"2026-03-30T08:00:00Z"_s);
    QCOMPARE(textOf(u"1d2h"_s), u"2026-03-30T06:00:00Z"_s);
    QCOMPARE(textOf(u"2026-03-30 10:00"_s), u"2026-03-30T04:30:00Z"_s);
    QCOMPARE(textOf(u"2026-03-30T10:00"_s), u"2026-03-30T04:30:00Z"_s);
    QCOMPARE(textOf(u"2026-03-30T10:00Z"_s), u"2026-03-30T10:00:00Z"_s);
    QCOMPARE(textOf(u"2026-03-30 10:00:00+02:00"_s), u"2026-03-30T08:00:00Z"_s);
    QCOMPARE(textOf(u"2026-03-30"_s), u"2026-03-29T18:30:00Z"_s);
    for (const QString &text : {u"2026"_s, u"yesterday"_s, u"2026-02-30"_s, u""_s})
        QCOMPARE(textOf(text), QString());
}

int main(int argc, char *argv[])
{
    // A zone that is never UTC.
    qputenv("TZ", "Asia/Kolkata");
    QCoreApplication application(argc, argv);
    TestCommandLine test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_command_line.moc"
