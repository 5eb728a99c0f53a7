#include "cli/terminal/other_program.h"

#include "cli/terminal/elf_program.h"
#include "shared/core/system.h"
#include "shared/core/wording.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <span>
#include <unistd.h>

#include <QByteArrayList>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

// POSIX requires programs to declare this themselves, and no macOS header does.
extern "C" char **environ; // NOLINT(readability-redundant-declaration)

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString windowsLineEnds =
    u"has Windows line endings (CR LF). Save it with LF line endings."_s;

/// What sbctl was started with. Stored as raw bytes, because QString can't represent invalid UTF-8.
struct OwnStart
{
    std::span<char *> words = {};
    QByteArrayList variables = {};
    struct sigaction onBrokenPipe = {};
};

OwnStart &ownStart()
{
    static OwnStart start;
    return start;
}

/// Returns the start of the file, or an empty array if it's executable but not readable.
QByteArray headOfProgram(const QString &path)
{
    constexpr qint64 headBytes = 4096;
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(headBytes) : QByteArray();
}

QByteArray firstLineOf(const QByteArray &head)
{
    return head.split('\n').first();
}

/// Returns whether this is a text file without a `#!` line. Shells and `env` run those with
/// /bin/sh.
bool isPlainScript(const QByteArray &head)
{
    return !head.startsWith("#!") && !head.startsWith(elfMagic) &&
           !firstLineOf(head).contains('\0');
}

bool isRunnable(const QString &path)
{
    const QFileInfo file(path);
    return file.isFile() && file.isExecutable();
}

/// Returns whether a script with this `#!` line works despite CR LF line endings. Linux treats the
/// carriage return as part of the line's last word. Perl and Ruby ignore it after an option, and
/// Python ignores it in the value of -W or -X. `env -S` strips it, but the interpreter must still
/// accept CR LF on all other lines, which shells don't.
bool takesWindowsLineEnds(const QString &line)
{
    static const QRegularExpression known(
        uR"(\A\s*\S*/(?:(?:perl|ruby)[\d.]*\s+-|python[\d.]*\s+-[a-zA-Z]*[WX]\s*\S|)"
        R"(env\s+(?:-[a-z]*S|--split-string=)(?:.*[\s/])?)"
        R"((?:perl|ruby|python|pypy|uv|node|nodejs|npx|tsx|ts-node|deno|bun|php|lua|java|pwsh))"
        R"([\d.]*\s))"_s);
    return line.contains(known);
}

/// Like validateStart(), for a script. `line` is the text after `#!`.
QString validateInterpreter(const QByteArray &line)
{
    const QStringList words =
        QFile::decodeName(line).replace(u'\t', u' ').split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty())
        return {};
    const QString &interpreter = words.first();
    // Skip the `env` checks if it has an option or sets a variable, because either may change where
    // it searches.
    const bool asksEnv = interpreter.endsWith("/env"_L1) && words.size() > 1 &&
                         !words[1].startsWith(u'-') && !words[1].contains(u'=');
    if (line.endsWith('\r') && !takesWindowsLineEnds(QFile::decodeName(line)))
        return windowsLineEnds;
    if (!isRunnable(interpreter))
        return u"needs the interpreter %1, which was not found or is not executable."_s.arg(
            core::quoted(interpreter));
    // Linux passes all remaining words to `env` as a single name, whereas macOS splits them.
    if (!core::isMacOs && asksEnv && words.size() > 2)
        return u"passes multiple arguments to “env” in its first line. Use “env -S” instead."_s;
    if (asksEnv && !words[1].contains(u'/') && qEnvironmentVariableIsSet("PATH") &&
        QStandardPaths::findExecutable(words[1]).isEmpty())
        return u"needs the interpreter %1, which is not in PATH."_s.arg(core::quoted(words[1]));
    return {};
}

} // namespace

QString validateStart(const QString &path)
{
    const QByteArray head = headOfProgram(path);
    if (head.startsWith(elfMagic))
        return validateElf(head);
    if (head.startsWith("\xef\xbb\xbf") || head.startsWith("\xff\xfe") ||
        head.startsWith("\xfe\xff"))
        return u"starts with a byte order mark. Save it as UTF-8 without one."_s;
    const QByteArray line = firstLineOf(head);
    if (line.startsWith("#!"))
        return validateInterpreter(line.mid(2));
    return isPlainScript(head) && line.endsWith('\r') ? windowsLineEnds : QString();
}

void rememberStart(int argc, char *argv[])
{
    OwnStart &start = ownStart();
    start.words = {argv, static_cast<std::size_t>(argc)};
    for (char **variable = environ; *variable; ++variable)
        start.variables.append(*variable);
    ::sigaction(SIGPIPE, nullptr, &start.onBrokenPipe);
}

core::Result<int> runInstead(const OtherProgram &program)
{
    OwnStart &start = ownStart();
    QStringList replaced = program.without;
    QByteArrayList lines;
    for (const auto &[name, value] : program.variables) {
        replaced.append(name);
        lines.append(name.toUtf8().append('=').append(viewOf(value)));
    }
    std::vector<char *> variables;
    for (QByteArray &line : start.variables) {
        if (!replaced.contains(QString::fromUtf8(line.left(line.indexOf('=')))))
            variables.push_back(line.data());
    }
    for (QByteArray &line : lines)
        variables.push_back(line.data());
    variables.push_back(nullptr);
    const auto last = start.words.last(static_cast<std::size_t>(program.words.size()));
    std::vector<char *> words(last.begin(), last.end());
    words.push_back(nullptr);

    // Restore SIGPIPE, because sbctl ignores it and programs inherit ignored signals.
    ::sigaction(SIGPIPE, &start.onBrokenPipe, nullptr);
    QByteArray path = QFile::encodeName(program.path);
    ::execve(path.constData(), words.data(), variables.data());
    int fault = errno;
    if (fault == ENOEXEC && isPlainScript(headOfProgram(program.path))) {
        QByteArray shell = "/bin/sh";
        words.front() = path.data();
        words.insert(words.begin(), shell.data());
        ::execve(shell.constData(), words.data(), variables.data());
        fault = errno;
    }
    for (QByteArray &line : lines)
        core::wipe(line);
    return core::failure(core::ErrorCode::Unavailable,
                         fault == E2BIG ? u"A value is too long for an environment variable"_s
                                        : QString::fromUtf8(std::strerror(fault)));
}

} // namespace sb::cli
