// Reads settings from an environment. It collects every problem as one sentence instead of stopping
// at the first. Messages name the variable and never quote a secret.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/process/listen_address.h"

#include <chrono>
#include <optional>

#include <QProcessEnvironment>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QUrl>

namespace sb::process {

class SettingSource
{
public:
    explicit SettingSource(const QProcessEnvironment &environment);

    /// Returns the value without white space around it, or nullopt if the variable is unset or
    /// empty.
    std::optional<QString> text(const QString &name);
    /// Returns the path of a file. Any problem that is later added for this setting counts for
    /// hasProblemInFile().
    std::optional<QString> file(const QString &name);
    /// Returns the index of the value in `words`, or `fallback` if the variable is unset.
    int oneOf(const QString &name, const QStringList &words, int fallback);
    /// Accepts 1, true, yes, 0, false and no.
    bool flag(const QString &name, bool fallback);
    int number(const QString &name, int fallback, int least, int most);
    std::chrono::milliseconds duration(const QString &name, std::chrono::milliseconds fallback,
                                       std::chrono::milliseconds least,
                                       std::chrono::milliseconds most);
    std::optional<ListenAddress> address(const QString &name);
    /// Returns a service's http or https URL, without a trailing slash. Returns an empty URL if the
    /// variable is unset or invalid.
    QUrl baseUrl(const QString &name);
    /// Returns the certificates in the file that the variable names, in PEM format.
    QByteArray certificates(const QString &name);
    /// Returns the variable's bytes, or the content of the file that NAME_FILE points to, with any
    /// byte order mark and trailing line breaks removed. The file must be writable only by its
    /// owner, and readable only by its owner and group. Returns an empty value if neither variable
    /// is set.
    core::SecretBytes secret(const QString &name);
    /// Like secret(), but ignores NAME_FILE. Use it if that variable has a different meaning.
    core::SecretBytes secretInVariable(const QString &name);

    void addProblem(const QString &name, const QString &what);
    /// Adds a problem that also counts for malformed().
    void addMalformed(const QString &name, const QString &what);

    [[nodiscard]] const QStringList &problems() const { return m_problems; }

    /// Returns the problems with values that are wrong in themselves, regardless of which other
    /// settings and files exist.
    [[nodiscard]] const QStringList &malformed() const { return m_malformed; }

    /// True if one of the problems is in a file. A retry may then succeed without any change to the
    /// settings, and the other problems may just be consequences of that one.
    [[nodiscard]] bool hasProblemInFile() const { return m_hasProblemInFile; }

    /// Returns a message for each variable that looks like a setting, but that no call has read.
    /// Call it after reading all settings. Names that start with `SB_` always look like settings,
    /// as do those that start with one of `prefixes`.
    [[nodiscard]] QStringList unknownNames(const QStringList &prefixes = {}) const;

    /// Returns ` Did you mean NAME?` if a call has read a similar name, or an empty string.
    [[nodiscard]] QString suggestionFor(const QString &name) const;

    /// Returns a warning for each setting whose value is wrapped in quotes, but was accepted
    /// anyway.
    [[nodiscard]] QStringList quoteWarnings() const;

    /// Returns the names of the variables that calls have read, in alphabetical order.
    [[nodiscard]] QStringList knownNames() const;

    /// True if a call has read this variable.
    [[nodiscard]] bool hasRead(const QString &name) const { return m_known.contains(name); }

private:
    std::optional<QString> exactText(const QString &name);
    core::SecretBytes secretFromFile(const QString &name, const QString &path);

    QProcessEnvironment m_environment;
    QSet<QString> m_known;
    /// Settings that were read through file().
    QSet<QString> m_inFiles;
    QStringList m_problems;
    QStringList m_malformed;
    bool m_hasProblemInFile = false;
};

} // namespace sb::process
