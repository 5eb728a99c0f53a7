#include "cli/terminal/other_program.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <span>
#include <unistd.h>

#include <QByteArrayList>
#include <QFile>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Texts would lose the bytes that are not UTF-8.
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

} // namespace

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
        lines.append(name.toLatin1().append('=').append(viewOf(value)));
    }
    std::vector<char *> variables;
    for (QByteArray &line : start.variables) {
        if (!replaced.contains(QLatin1StringView(line.left(line.indexOf('=')))))
            variables.push_back(line.data());
    }
    for (QByteArray &line : lines)
        variables.push_back(line.data());
    variables.push_back(nullptr);
    const auto last = start.words.last(static_cast<std::size_t>(program.words.size()));
    std::vector<char *> words(last.begin(), last.end());
    words.push_back(nullptr);

    // A program inherits ignored signals, and sbctl ignores this one.
    ::sigaction(SIGPIPE, &start.onBrokenPipe, nullptr);
    ::execve(QFile::encodeName(program.path).constData(), words.data(), variables.data());
    const int fault = errno;
    for (QByteArray &line : lines)
        core::wipe(line);
    return core::failure(core::ErrorCode::Unavailable,
                         fault == E2BIG ? u"A value is too long for a variable"_s
                                        : QString::fromUtf8(std::strerror(fault)));
}

} // namespace sb::cli
