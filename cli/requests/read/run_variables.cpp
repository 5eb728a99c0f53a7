#include "cli/requests/read/run_variables.h"

#include "cli/requests/submit/typed_keys.h"
#include "cli/terminal/value_lines.h"
#include "shared/core/system.h"
#include "shared/core/wording.h"

#include <utility>
#include <vector>

#include <QRegularExpression>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether loaders, shells or interpreters use this variable to decide which code runs. The
/// match ignores case, because Windows does.
bool controlsCodeExecution(const QString &name)
{
    static const QRegularExpression names(
        QRegularExpression::anchoredPattern(
            // Not every LD_ name belongs to a loader. LaunchDarkly uses LD_SDK_KEY, for example.
            u"LD_(32_|64_|AOUT_)?(PRELOAD|LIBRARY|LIBMAP|AUDIT|BIND|DEBUG|DYNAMIC|ELF|HWCAP|ORIGIN|"
            "POINTER|PREFER|PROFILE|RUN|SHOW|TRACE|USE_LOAD|ASSUME|VERBOSE|WARN)(_.*)?|"
            "(DYLD_|BASH_|GIT_CONFIG).*|PATH|PATHEXT|COMSPEC|HOME|SHELL|IFS|CDPATH|PS4|"
            "SHELLOPTS|BASHOPTS|PROMPT_COMMAND|ZDOTDIR|GCONV_PATH|GLIBC_TUNABLES|LOCPATH|"
            "OPENSSL_(CONF|MODULES|ENGINES)|NODE_(OPTIONS|PATH)|PYTHON(PATH|HOME|STARTUP|WARNINGS)|"
            "PERL5?(OPT|LIB)|RUBY(OPT|LIB)|CLASSPATH|(_JAVA|JAVA_TOOL|JDK_JAVA)_OPTIONS|"
            "DOTNET_STARTUP_HOOKS|GIT_(SSH|SSH_COMMAND|ASKPASS|EXEC_PATH)|SSH_ASKPASS|PAGER|EDITOR|"
            "VISUAL|BROWSER"_s),
        QRegularExpression::CaseInsensitiveOption);
    return names.match(name).hasMatch();
}

} // namespace

QString validateUnnamedVariable(const QString &name)
{
    if (!isVariableName(name))
        return u"%1 is not a valid shell variable name"_s.arg(core::quoted(name));
    // An interactive shell runs the file that ENV names. It's also a common setting, so users may
    // ask for it by name.
    if (controlsCodeExecution(name) || name.compare("ENV"_L1, Qt::CaseInsensitive) == 0)
        return u"the variable %1 controls which code runs"_s.arg(name);
    return {};
}

core::Result<std::map<QString, QString>> keysOfVariables(const QStringList &keys,
                                                         const QStringList &pairs)
{
    const auto refuse = [](const QString &why) {
        return core::failure(core::ErrorCode::InvalidValue, why);
    };
    std::vector<std::pair<QString, QString>> named;
    named.reserve(static_cast<std::size_t>(keys.size() + pairs.size()));
    refuseValuesInKeys(keys, {});
    for (const QString &key : keys) {
        // A shell wouldn't see a variable with an invalid name. Names from --env aren't checked,
        // because the user chose them explicitly.
        if (!key.isEmpty() && !isVariableName(key))
            return refuse(
                u"%1 is not a valid shell variable name. Choose a name with --env NAME=KEY."_s.arg(
                    core::quoted(key)));
        named.emplace_back(key, key);
    }
    for (const QString &pair : pairs)
        named.emplace_back(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    if (named.empty())
        return refuse(
            u"Specify the keys to pass to the command with --key KEY or --env NAME=KEY."_s);
    std::map<QString, QString> variables;
    QStringList names;
    for (const auto &[name, key] : named) {
        if (key.isEmpty())
            return refuse(u"Missing key. Use --key KEY or --env NAME=KEY."_s);
        if (name.isEmpty())
            return refuse(u"Missing variable name. Use --env NAME=KEY."_s);
        if (controlsCodeExecution(name))
            return refuse(u"The variable %1 controls which code runs, so it cannot be set from a "
                          u"secret. Choose a different name with --env NAME=KEY."_s.arg(name));
        if (names.contains(name, core::isWindows ? Qt::CaseInsensitive : Qt::CaseSensitive))
            return refuse(u"The variable %1 was specified twice. Use --env NAME=KEY to give one of "
                          u"the keys a different name."_s.arg(name));
        names.append(name);
        variables.emplace(name, key);
    }
    return variables;
}

} // namespace sb::cli
