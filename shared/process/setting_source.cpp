#include "shared/process/setting_source.h"

#include "shared/codec/plain_bytes.h"
#include "shared/core/duration_text.h"
#include "shared/core/nearest_word.h"
#include "shared/core/setting_quotes.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

#include <QFile>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::process {
namespace {

constexpr std::size_t largestSecretFile = 64 * 1024;

QString durationWords(std::chrono::milliseconds duration)
{
    const qint64 ms = duration.count();
    return ms % 1000 == 0 ? u"%1s"_s.arg(ms / 1000) : u"%1ms"_s.arg(ms);
}

/// An administrator's shell or a pipeline often sets these.
bool isSbctlSetting(const QString &name)
{
    static const QStringList names{
        u"SB_SERVER"_s,          u"SB_CA_FILE"_s,  u"SB_TOKEN_FILE"_s,   u"SB_SIGNING_KEY"_s,
        u"SB_SERVICE_ACCOUNT"_s, u"SB_ID_TOKEN"_s, u"SB_ID_TOKEN_FILE"_s};
    return names.contains(name);
}

/// Kubernetes gives each pod variables such as SB_SERVER_SERVICE_HOST and SB_SERVER_PORT if its
/// namespace has a Service named `sb-server`.
bool isServiceLink(const QString &name, const QProcessEnvironment &environment)
{
    static const QRegularExpression part(u"_(?=SERVICE_HOST\\z|(SERVICE_)?PORT(_|\\z))"_s);
    for (auto matches = part.globalMatch(name); matches.hasNext();) {
        if (environment.contains(name.first(matches.next().capturedStart()) + u"_SERVICE_HOST"_s))
            return true;
    }
    return false;
}

/// Returns `name` in capitals, without underscores and hyphens.
QString lettersOf(const QString &name)
{
    return name.toUpper().remove(u'_').remove(u'-');
}

} // namespace

SettingSource::SettingSource(const QProcessEnvironment &environment) : m_environment(environment)
{}

std::optional<QString> SettingSource::text(const QString &name)
{
    // Trim, because a shell that sources a file from Windows leaves a carriage return at the end of
    // each value.
    const QString value = exactText(name).value_or(QString()).trimmed();
    return value.isEmpty() ? std::nullopt : std::optional(value);
}

std::optional<QString> SettingSource::exactText(const QString &name)
{
    m_known.insert(name);
    QString value = m_environment.value(name);
    if (value.isEmpty())
        return std::nullopt;
    return value;
}

std::optional<QString> SettingSource::file(const QString &name)
{
    m_inFiles.insert(name);
    return text(name);
}

int SettingSource::oneOf(const QString &name, const QStringList &words, int fallback)
{
    const auto value = text(name);
    if (!value)
        return fallback;
    const auto found = std::find_if(words.begin(), words.end(), [&](const QString &word) {
        return word.compare(*value, Qt::CaseInsensitive) == 0;
    });
    if (found == words.end()) {
        addMalformed(name, u"must be "_s + core::alternatives(words));
        return fallback;
    }
    return static_cast<int>(found - words.begin());
}

bool SettingSource::flag(const QString &name, bool fallback)
{
    const auto value = text(name);
    if (!value)
        return fallback;
    const QString word = value->toLower();
    if (word == "1"_L1 || word == "true"_L1 || word == "yes"_L1)
        return true;
    if (word != "0"_L1 && word != "false"_L1 && word != "no"_L1)
        addMalformed(name, u"must be true or false"_s);
    return false;
}

int SettingSource::number(const QString &name, int fallback, int least, int most)
{
    const auto value = text(name);
    if (!value)
        return fallback;
    bool isNumber = false;
    const int number = value->toInt(&isNumber);
    if (!isNumber || number < least || number > most) {
        addMalformed(name, u"must be a whole number between %1 and %2"_s.arg(least).arg(most));
        return fallback;
    }
    return number;
}

std::chrono::milliseconds SettingSource::duration(const QString &name,
                                                  std::chrono::milliseconds fallback,
                                                  std::chrono::milliseconds least,
                                                  std::chrono::milliseconds most)
{
    const auto value = text(name);
    if (!value)
        return fallback;
    const auto duration = core::durationFromText(*value);
    if (!duration || *duration < least || *duration > most) {
        addMalformed(name,
                     u"must be a duration between %1 and %2, such as 1h30m, 15s or 500ms"_s.arg(
                         durationWords(least), durationWords(most)));
        return fallback;
    }
    return std::chrono::duration_cast<std::chrono::milliseconds>(*duration);
}

std::optional<ListenAddress> SettingSource::address(const QString &name)
{
    const auto value = text(name);
    if (!value)
        return std::nullopt;
    const auto address = listenAddressFromText(*value);
    if (!address)
        addMalformed(name, u"must be an address to listen on: :PORT, HOST:PORT or [V6]:PORT"_s);
    return address;
}

QUrl SettingSource::baseUrl(const QString &name)
{
    const auto given = text(name);
    if (!given)
        return {};
    QUrl url(*given, QUrl::StrictMode);
    const bool isHttp = url.scheme() == "https"_L1 || url.scheme() == "http"_L1;
    if (!url.isValid() || !isHttp || url.host().isEmpty() || url.hasQuery() || url.hasFragment() ||
        !url.userInfo().isEmpty()) {
        addMalformed(name, u"must be a URL such as https://kms.example"_s);
        return {};
    }
    while (url.path().endsWith(u'/'))
        url.setPath(url.path().chopped(1));
    return url;
}

QByteArray SettingSource::certificates(const QString &name)
{
    const auto path = file(name);
    if (!path)
        return {};
    QFile file(*path);
    if (!file.open(QIODevice::ReadOnly)) {
        addProblem(name, u"points to a file that cannot be read: "_s + file.errorString());
        return {};
    }
    QByteArray pem = viewOf(codec::plainBytes(file.readAll())).toByteArray();
    if (!pem.contains("-----BEGIN CERTIFICATE-----"))
        addProblem(name, u"must point to a file containing a PEM certificate"_s);
    return pem;
}

core::SecretBytes SettingSource::secret(const QString &name)
{
    const QString fileVariable = name + u"_FILE"_s;
    const auto path = text(fileVariable);
    if (path && text(name)) {
        addProblem(name, u"and %1 are both set. Set only one of them"_s.arg(fileVariable));
        return {};
    }
    if (path) {
        m_inFiles.unite({name, fileVariable});
        return secretFromFile(name, *path);
    }
    return secretInVariable(name);
}

core::SecretBytes SettingSource::secretInVariable(const QString &name)
{
    auto value = exactText(name);
    if (!value)
        return {};
    QByteArray bytes = value->toUtf8();
    core::wipe(*value);
    const core::SecretBytes given = core::SecretBytes::takeFrom(bytes);
    return codec::secretIn(viewOf(given));
}

core::SecretBytes SettingSource::secretFromFile(const QString &name, const QString &path)
{
    const QString fileVariable = name + u"_FILE"_s;
    auto secret = codec::readSecretFile(path);
    if (!secret) {
        addProblem(fileVariable, u"cannot be used. "_s + secret.error().message);
        return {};
    }
    if (secret->size() > largestSecretFile) {
        addProblem(fileVariable, u"must point to a file no larger than 64 KiB"_s);
        return {};
    }
    if (secret->isEmpty())
        addProblem(fileVariable, u"must not point to an empty file"_s);
    return std::move(*secret);
}

void SettingSource::addProblem(const QString &name, const QString &what)
{
    const QString quotes = core::validateQuotes(name, m_environment.value(name));
    m_problems.append(quotes.isEmpty() ? name + u' ' + what + (what.endsWith(u'.') ? u""_s : u"."_s)
                                       : quotes);
    m_hasProblemInFile = m_hasProblemInFile || m_inFiles.contains(name);
}

void SettingSource::addMalformed(const QString &name, const QString &what)
{
    addProblem(name, what);
    m_malformed.append(m_problems.last());
}

QStringList SettingSource::quoteWarnings() const
{
    QStringList warnings;
    for (const QString &name : m_environment.keys()) {
        const QString quotes = core::validateQuotes(name, m_environment.value(name));
        if (m_known.contains(name) && !quotes.isEmpty() && !m_problems.contains(quotes))
            warnings.append(quotes);
    }
    return warnings;
}

QStringList SettingSource::unknownNames(const QStringList &prefixes) const
{
    const auto isLikeSetting = [&](const QString &name) {
        const auto startsName = [&](const QString &prefix) { return name.startsWith(prefix); };
        const auto isRespelled = [&](const QString &known) {
            return known.startsWith("SB_"_L1) && lettersOf(known) == lettersOf(name);
        };
        return name.startsWith("SB_"_L1, Qt::CaseInsensitive) ||
               std::ranges::any_of(prefixes, startsName) ||
               std::any_of(m_known.begin(), m_known.end(), isRespelled);
    };
    QStringList messages;
    for (const QString &name : m_environment.keys()) {
        // An empty variable counts as unset.
        if (m_known.contains(name) || m_environment.value(name).isEmpty() || !isLikeSetting(name) ||
            isSbctlSetting(name) || isServiceLink(name, m_environment))
            continue;
        const QString suggestion = suggestionFor(name);
        messages.append(name + u" is not a recognized setting."_s +
                        (suggestion.isEmpty()
                             ? u" Remove it, or look up the right name in docs/configuration.md."_s
                             : suggestion));
    }
    return messages;
}

QStringList SettingSource::knownNames() const
{
    QStringList known = m_known.values();
    // The first of several equally similar names is suggested, so the order must be stable.
    known.sort();
    return known;
}

QString SettingSource::suggestionFor(const QString &name) const
{
    const QString nearest = core::nearestWord(name, knownNames());
    return nearest.isEmpty() ? QString() : u" Did you mean %1?"_s.arg(nearest);
}

} // namespace sb::process
