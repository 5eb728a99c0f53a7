// Questions of sbctl at a terminal. Typed values are complete or rejected, never displayed, and
// empty only on request.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/terminal.h"

#include <QFile>
#include <QJsonArray>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString secretRef = u"typed/one"_s;

} // namespace

class TestSbctlTerminal : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    std::unique_ptr<Terminal> open(const QString &person, const QStringList &words) const
    {
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), words,
                                          m_fixture->environmentOf(person));
    }

    std::unique_ptr<Terminal> openPatch(const QStringList &more = {}) const
    {
        return open(u"developer"_s, patchOf({u"--key"_s, u"K"_s, u"--yes"_s}) + more);
    }

    static QStringList patchOf(const QStringList &values)
    {
        return QStringList{u"request"_s, u"patch"_s,           u"file"_s,
                           secretRef,    u"--justification"_s, u"typed"_s} +
               values;
    }

    SbctlRun patch(const QStringList &values, const QByteArray &input = {}) const
    {
        return m_fixture->run(u"developer"_s, patchOf(values), input);
    }

    [[nodiscard]] QJsonArray requests() const
    {
        return m_fixture->run(u"developer"_s, {u"request"_s, u"list"_s, u"-o"_s, u"json"_s})
            .json()
            .toArray();
    }

    using TypedAnswers = std::vector<std::pair<QByteArray, QByteArray>>;

    /// Waits for each question and types its answer.
    static void typeAtPrompts(Terminal &terminal, const TypedAnswers &typedAnswers)
    {
        for (const auto &[question, typed] : typedAnswers) {
            if (!terminal.hasNext(question))
                qFatal("no question \"%s\" in: %s", question.constData(), terminal.shown());
            terminal.type(typed);
        }
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        m_fixture->login(u"approver"_s);
        m_fixture->login(u"admin"_s);
        m_fixture->startAgent();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void loginPromptsForPasswordWithoutEcho()
    {
        const QByteArray password = m_fixture->passwordOf(u"developer"_s).toUtf8();
        const auto terminal = open(u"developer"_s, {u"login"_s, u"developer@secret-broker.dev"_s});
        QVERIFY2(terminal->has("Password for developer@secret-broker.dev: "), terminal->shown());
        terminal->type(password + '\n');
        QVERIFY2(terminal->exitCode() == 0, terminal->shown());
        QVERIFY(!QByteArray(terminal->shown()).contains(password));
        QVERIFY(terminal->hasEcho());
        QCOMPARE(m_fixture->run(u"developer"_s, {u"whoami"_s}).exitCode, 0);
    }

    /// Accepts a file saved on Windows.
    void passwordOnStdinMayHaveBomOrBeUtf16()
    {
        const QString password = m_fixture->passwordOf(u"developer"_s);
        const QStringList login{u"login"_s, u"developer@secret-broker.dev"_s,
                                u"--password-stdin"_s};
        QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        for (const QByteArray &saved :
             {"\xef\xbb\xbf" + password.toUtf8() + "\r\n", QByteArray(utf16(password + u"\r\n"_s))})
            QCOMPARE(m_fixture->run(u"developer"_s, login, saved).exitCode, 0);
        const SbctlRun strange = m_fixture->run(u"developer"_s, login, "z\xfcrich\n");
        QCOMPARE(strange.exitCode, 2);
        QVERIFY2(strange.error.contains("Standard input: line 1, column 2: The text is not UTF-8"),
                 strange.error.constData());
    }

    void valueIsEnteredTwiceWithoutEcho()
    {
        const auto terminal = openPatch();
        QVERIFY2(terminal->has("Value for K: "), terminal->shown());
        terminal->type("a typed \xc3\xa4 value\n");
        QVERIFY2(terminal->has("Value for K again: "), terminal->shown());
        terminal->type("a typed \xc3\xa4 value\n");
        QVERIFY2(terminal->exitCode() == 0, terminal->shown());
        QVERIFY(!terminal->has("typed \xc3\xa4", 0));
        const QString id = requests().at(0)[u"id"].toString();
        QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
        QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
        QFile file(m_fixture->programs.filePath(secretRef));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "{\"K\":\"a typed \xc3\xa4 value\"}"_ba);
    }

    void promptRejectsMultilineOverlongAndEmptyInput_data()
    {
        QTest::addColumn<QByteArray>("typed");
        QTest::addColumn<QByteArray>("expectedError");
        QTest::newRow("two lines") << "one\ntwo\n"_ba
                                   << "--value-file"_ba;
        QTest::newRow("the second without end") << "one\ntwo"_ba
                                                << "--value-file"_ba;
        QTest::newRow("a long line") << QByteArray(5000, 'x') + '\n' << "--value-file"_ba;
        QTest::newRow("the end of input") << "\x04"_ba
                                          << "Nothing was entered"_ba;
        QTest::newRow("nothing") << "\n"_ba
                                 << "--allow-empty"_ba;
    }

    void promptRejectsMultilineOverlongAndEmptyInput()
    {
        QFETCH(QByteArray, typed);
        QFETCH(QByteArray, expectedError);
        const qsizetype before = requests().size();
        const auto terminal = openPatch();
        QVERIFY2(terminal->has("Value for K: "), terminal->shown());
        terminal->type(typed);
        QCOMPARE(terminal->exitCode(), 2);
        QVERIFY2(terminal->has(expectedError, 0), terminal->shown());
        QVERIFY(terminal->hasEcho());
        QCOMPARE(requests().size(), before);
    }

    void restOfLongPasteDoesNotReachTheShell()
    {
        const QStringList shell{u"-c"_s, uR"("$0" "$@"; echo ended; read next; echo "[$next]")"_s,
                                programPath(u"sbctl"_s)};
        // More than the terminal's buffer of 4 KiB.
        const QByteArray rest = "another line\n"_ba.repeated(500);
        for (const qsizetype firstLength : {10, 4500}) {
            Terminal terminal(u"/bin/sh"_s, shell + patchOf({u"--key"_s, u"K"_s, u"--yes"_s}),
                              m_fixture->environmentOf(u"developer"_s));
            typeAtPrompts(terminal, {{"Value for K: ", QByteArray(firstLength, 'x') + '\n' + rest},
                                     {"ended", "typed later\n"}});
            QVERIFY2(terminal.has("[typed later]"), terminal.shown());
        }
    }

    void mismatchedEntriesAreRejected()
    {
        const qsizetype before = requests().size();
        const auto terminal = openPatch();
        for (int attempt = 0; attempt < 3; ++attempt) {
            QVERIFY2(terminal->hasNext("Value for K: "), terminal->shown());
            terminal->type("one\n");
            QVERIFY2(terminal->hasNext("Value for K again: "), terminal->shown());
            terminal->type("onr\n");
            QVERIFY2(terminal->hasNext("The entries do not match"), terminal->shown());
        }
        QCOMPARE(terminal->exitCode(), 2);
        QCOMPARE(requests().size(), before);
    }

    /// A failed program in a pipe sends an empty value: `false | sbctl …`.
    void anEmptyValueMustBeAllowedExplicitly()
    {
        const QStringList fromStdin{u"--value-stdin"_s, u"K"_s};
        const SbctlRun refused = patch(fromStdin);
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.error.contains("The value of K is empty") &&
                     refused.error.contains("--allow-empty"),
                 refused.error.constData());
        const SbctlRun line = patch(fromStdin, "\n");
        QCOMPARE(line.exitCode, 2);
        const SbctlRun allowed = patch(fromStdin + QStringList{u"--allow-empty"_s});
        QVERIFY2(allowed.exitCode == 0, allowed.error.constData());
        const auto terminal = openPatch({u"--allow-empty"_s});
        QVERIFY2(terminal->has("Value for K: "), terminal->shown());
        terminal->type("\n");
        QVERIFY2(terminal->exitCode() == 0, terminal->shown());
    }

    void valueFileIsUsedVerbatimWithWarningsForLikelyMistakes()
    {
        const QTemporaryDir dir;
        QFile file(dir.filePath(u"a=value"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("hunter2\n");
        file.close();
        // Both the key and the path may contain `=`.
        const SbctlRun made =
            patch({u"--value-file"_s, u"K=1="_s + file.fileName(), u"--yes"_s, u"-o"_s, u"json"_s});
        QVERIFY2(made.exitCode == 0, made.error.constData());
        QCOMPARE(made.json()[u"target_keys"], QJsonValue(QJsonArray{u"K=1"_s}));
        QCOMPARE(
            made.error,
            "sbctl: Warning: A key name contains “=” and does not match a known key. Make sure it doesn't include a value, because key names are not kept secret.\nsbctl: Check the value of K=1: ends with a line break\n"_ba);
        const SbctlRun lost = patch({u"--value-file"_s, u"K=no=such"_s});
        QCOMPARE(lost.exitCode, 2);
        QVERIFY2(lost.error.contains("file for “K”: No such file") &&
                     !lost.error.contains("no=such"),
                 lost.error.constData());
    }

    /// Some parsers drop an invisible U+FEFF as a byte order mark. The value would then be written
    /// to a different key.
    void invisibleCharacterInKeyIsPreserved()
    {
        const QString key = u"\ufeffK"_s;
        const SbctlRun made = patch({u"--value-stdin"_s, key, u"-o"_s, u"json"_s}, "kept");
        const QString id = made.json()[u"id"].toString();
        QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
        const SbctlRun watched = m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id});
        QVERIFY2(watched.exitCode == 0, watched.error.constData());
        QFile file(m_fixture->programs.filePath(secretRef));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains('"' + key.toUtf8() + "\":\"kept\""));
    }

    void ctrlCRestoresTerminalEcho()
    {
        const auto terminal = openPatch();
        QVERIFY2(terminal->has("Value for K: "), terminal->shown());
        QVERIFY(!terminal->hasEcho());
        terminal->type("half\x03");
        QCOMPARE(terminal->exitCode(), -1);
        QVERIFY(terminal->hasEcho());
    }

    /// Each value can be revealed only once, so a forgotten argument must not do it.
    void revealWithoutRequestIdPromptsForConfirmation()
    {
        const SbctlRun unasked = m_fixture->run(u"developer"_s, {u"reveal"_s});
        QCOMPARE(unasked.exitCode, 2);
        QVERIFY2(unasked.error.contains("Specify a request"), unasked.error.constData());
        QFile file(m_fixture->programs.filePath(u"asked-first"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"A":"canary"})");
        file.close();
        const SbctlRun made = m_fixture->run(
            u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"asked-first"_s,
                             u"--justification"_s, u"to look"_s, u"-o"_s, u"json"_s});
        QVERIFY2(made.exitCode == 0, made.error.constData());
        const QString id = made.json()[u"id"].toString();
        QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
        QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
        const auto refused = open(u"developer"_s, {u"reveal"_s});
        typeAtPrompts(*refused, {{"Reveal the values now?", "\n"}});
        QCOMPARE(refused->exitCode(), 1);
        QVERIFY(!refused->has("canary", 0));
        const auto wanted = open(u"developer"_s, {u"reveal"_s});
        typeAtPrompts(*wanted, {{"Reveal the values now?", "y\n"}});
        QVERIFY2(wanted->exitCode() == 0, wanted->shown());
        QVERIFY2(wanted->has("A=canary", 0), wanted->shown());
    }

    void requestShowsNoteAndRevealDeadline()
    {
        QFile file(m_fixture->programs.filePath(u"noted"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"PORT":5432})");
        file.close();
        const auto executed = [&](const QString &kind, const QByteArray &input) {
            const QString key = input.isEmpty() ? u"--key"_s : u"--value-stdin"_s;
            const QStringList words{
                u"request"_s,         kind,         u"file"_s, u"noted"_s, key, u"PORT"_s,
                u"--justification"_s, u"to look"_s, u"-o"_s,   u"json"_s};
            const QString id =
                m_fixture->run(u"developer"_s, words, input).json()[u"id"].toString();
            m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id});
            m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id});
            return id;
        };
        const auto shows = [&](const QString &command, const QString &id, const QByteArray &text) {
            const auto terminal = open(u"developer"_s, {u"request"_s, command, id});
            QVERIFY2(terminal->exitCode() == 0 && terminal->has(text, 0), terminal->shown());
        };
        const QString read = executed(u"read"_s, {});
        shows(u"show"_s, read, "reveal until");
        shows(u"watch"_s, read, "You can reveal each value once, until");
        shows(u"timeline"_s, read, "REVEAL UNTIL");
        QCOMPARE(m_fixture->run(u"developer"_s, {u"reveal"_s, read}).out, "PORT=5432\n"_ba);
        const QString patch = executed(u"patch"_s, "a word\n");
        const QByteArray note =
            m_fixture->run(u"developer"_s, {u"request"_s, u"show"_s, patch, u"-o"_s, u"json"_s})
                .json()[u"note"]
                .toString()
                .toUtf8();
        QVERIFY2(note.contains("PORT"), note.constData());
        shows(u"show"_s, patch, note.first(30));
        shows(u"watch"_s, patch, note.first(30));
    }

    void requestFormOffersKnownSecrets()
    {
        for (const QString &name : {u"ask-orders"_s, u"ask-payments"_s, u"ask-users"_s}) {
            QFile file(m_fixture->programs.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(R"({"PASSWORD":"old"})");
        }
        const auto admin = [&](const QStringList &words) {
            const SbctlRun done = m_fixture->run(u"admin"_s, words);
            if (done.exitCode != 0)
                qFatal("%s", done.error.constData());
            return QString::fromLatin1(done.out).trimmed();
        };
        admin({u"project"_s, u"create"_s, u"shop"_s});
        admin({u"environment"_s, u"create"_s, u"shop"_s, u"prod"_s});
        admin({u"environment"_s, u"set-targets"_s, u"shop/prod"_s, u"--target"_s,
               u"provider_type=file,secret_ref_prefix=ask-pay"_s});
        const QString job = admin({u"job"_s, u"discover"_s, u"file"_s, u"--cluster"_s,
                                   u"cli-site"_s, u"--scope"_s, u"ask-"_s});
        QVERIFY(waitUntil([&] {
            return admin({u"job"_s, u"show"_s, job}).contains(u"succeeded"_s);
        }));

        // The second one of the three is found by a part of its name.
        const auto terminal = open(u"developer"_s, {u"request"_s});
        typeAtPrompts(*terminal, {{"What do you want to do?", "2\n"},
                                  {"ask-users", "PAYM"},
                                  {"Secret: PAYM", "\n"},
                                  {"Secret: ask-payments", ""},
                                  {"Key:", "PASSWORD\n"},
                                  {"Value for PASSWORD: ", "a new one\n"},
                                  {"Value for PASSWORD again: ", "a new one\n"},
                                  {"Another key", "\n"},
                                  {"Reason", "rotation\n"},
                                  {"Environment: shop/prod", ""},
                                  {"Submit the request?", "\n"}});
        QVERIFY2(terminal->exitCode() == 0, terminal->shown());
        QVERIFY2(terminal->has("1 approval is needed", 0), terminal->shown());
        QVERIFY(!terminal->has("a new one", 0));
        const QJsonValue made = requests().at(0);
        QVERIFY(terminal->has(
            "Next: sbctl request watch " + made[u"id"].toString().first(8).toLatin1(), 0));
        QVERIFY(terminal->has("Ask an approver to run: sbctl approve " +
                                  made[u"id"].toString().first(8).toLatin1(),
                              0));
        QCOMPARE(made[u"type"], u"patch"_s);
        QCOMPARE(made[u"justification"], u"rotation"_s);
        QCOMPARE(made[u"location"][u"effective_ref"], u"ask-payments"_s);
        QCOMPARE(made[u"location"][u"cluster_name"], u"cli-site"_s);
        QCOMPARE(made[u"target_scope"][u"environment"], u"prod"_s);
    }

    void requestFormAcceptsUnlistedSecret()
    {
        const auto terminal = open(u"developer"_s, {u"request"_s});
        typeAtPrompts(*terminal, {{"What do you want to do?", "\n"},
                                  {"Secret:", "new/one"},
                                  {"Other secret: new/one", "\n"},
                                  {"Store type:", "fil\n"},
                                  {"Store name (", "\n"},
                                  {"Key (", "A\n"},
                                  {"Another key", "B\n"},
                                  {"Another key", "\n"},
                                  {"Reason", "\n"},
                                  {"Submit the request?", "y\n"},
                                  // This workflow requires a reason.
                                  {"The reason must not be blank", ""},
                                  {"Reason", "to look\n"},
                                  {"Reason:      to look", ""},
                                  {"Submit the request?", "y\n"}});
        QVERIFY2(terminal->exitCode() == 0, terminal->shown());
        const QJsonValue made = requests().at(0);
        QCOMPARE(made[u"type"], u"read"_s);
        QCOMPARE(made[u"location"][u"provider_type"], u"file"_s);
        QCOMPARE(made[u"location"][u"effective_ref"], u"new/one"_s);
        QCOMPARE(made[u"target_keys"], QJsonValue(QJsonArray{u"A"_s, u"B"_s}));
    }

    void requestFormRequiresRequestPermission()
    {
        const auto terminal = open(u"approver"_s, {u"request"_s});
        QCOMPARE(terminal->exitCode(), 4);
        QVERIFY2(terminal->has("secret.request permission", 0), terminal->shown());
        QVERIFY(!terminal->has("What do you want to do?", 0));
    }

    void requestFormCanBeCancelledAtAnyPrompt_data()
    {
        QTest::addColumn<int>("completedPrompts");
        QTest::addColumn<QByteArray>("key");
        const QStringList places{u"the kind"_s, u"the secret"_s, u"a key"_s,
                                 u"a value"_s,  u"the reason"_s, u"the end"_s};
        for (int at = 0; at < places.size(); ++at) {
            QTest::addRow("Ctrl+C at %s", qPrintable(places[at])) << at << "\x03"_ba;
            QTest::addRow("Ctrl+D at %s", qPrintable(places[at])) << at << "\x04"_ba;
        }
    }

    void requestFormCanBeCancelledAtAnyPrompt()
    {
        QFETCH(int, completedPrompts);
        QFETCH(QByteArray, key);
        const TypedAnswers typedAnswers{{"What do you want to do?", "2\n"},
                                        {"Secret:", "ask-o\n"},
                                        {"Key:", "K\n"},
                                        {"Value for K: ", "x\n"},
                                        {"Reason", "none\n"},
                                        {"Submit the request?", ""}};
        const qsizetype before = requests().size();
        const auto terminal = open(u"developer"_s, {u"request"_s});
        for (int at = 0; at < completedPrompts; ++at) {
            typeAtPrompts(*terminal, {typedAnswers[std::size_t(at)]});
            if (typedAnswers[std::size_t(at)].first.startsWith("Value"))
                typeAtPrompts(*terminal, {{"again: ", "x\n"}, {"Another key", "\n"}});
        }
        typeAtPrompts(*terminal, {{typedAnswers[std::size_t(completedPrompts)].first, key}});
        QCOMPARE(terminal->exitCode(), key == "\x03" ? -1 : 1);
        QVERIFY(terminal->hasEcho());
        QCOMPARE(requests().size(), before);
    }
};

QTEST_GUILESS_MAIN(TestSbctlTerminal)
#include "tst_sbctl_terminal.moc"
