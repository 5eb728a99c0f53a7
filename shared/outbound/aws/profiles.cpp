#include "shared/outbound/aws/profiles.h"

#include "shared/codec/plain_bytes.h"
#include "shared/core/private_file.h"

#include <algorithm>
#include <string_view>

#include <QFile>

namespace sb::aws {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr qint64 largestProfiles = 1024 * 1024;
constexpr std::string_view blanks = " \t\r";
const QString secretKey = u"aws_secret_access_key"_s;

std::string_view trimmed(std::string_view text)
{
    const std::size_t first = text.find_first_not_of(blanks);
    if (first == std::string_view::npos)
        return {};
    return text.substr(first, text.find_last_not_of(blanks) + 1 - first);
}

QString textOf(std::string_view utf8)
{
    return QString::fromUtf8(utf8.data(), static_cast<qsizetype>(utf8.size()));
}

/// Returns the normalized name of a section, so that `[profile  "of mine"]` becomes `profile of
/// mine`.
QString nameOfSection(std::string_view line)
{
    return textOf(line.substr(1, line.find(']') - 1)).remove(u'"').simplified();
}

/// Adds the section's values to `profile`. An empty value, as in `s3 =`, starts a block of indented
/// lines. We skip those, because they are settings for a service rather than for the profile.
void readSection(std::string_view content, const QString &section, Profile &profile)
{
    bool isInSection = false;
    bool isInBlock = false;
    while (!content.empty()) {
        const std::size_t end = std::min(content.find_first_of("\r\n"), content.size());
        const std::string_view raw = content.substr(0, end);
        content.remove_prefix(std::min(end + 1, content.size()));
        const std::string_view line = trimmed(raw);
        if (line.empty() || line.front() == '#' || line.front() == ';')
            continue;
        if (line.front() == '[') {
            isInSection = nameOfSection(line) == section;
            isInBlock = false;
            continue;
        }
        const bool isIndented = blanks.contains(raw.front());
        const std::size_t equals = line.find('=');
        if (!isInSection || equals == std::string_view::npos || (isIndented && isInBlock))
            continue;
        const std::string_view value = trimmed(line.substr(equals + 1));
        isInBlock = value.empty();
        if (!value.empty())
            profile.set(textOf(trimmed(line.substr(0, equals))).toLower(),
                        SecretBytes::copyOf(value));
    }
}

core::Failure unreadable(const QString &why)
{
    return failure(ErrorCode::Unavailable, u"No AWS credentials available: "_s + why);
}

/// Reads the config file. It usually has no secrets, so we only require it to be private if the
/// profile has a secret key.
Result<void> readConfig(const QString &path, const QString &section, Profile &profile)
{
    QFile file(path);
    if (path.isEmpty() || !file.exists())
        return {};
    if (!file.open(QIODevice::ReadOnly))
        return unreadable(path + u": "_s + file.errorString());
    QByteArray bytes = file.read(largestProfiles);
    const auto checked = codec::checkEncoding(bytes, path);
    const SecretBytes content = codec::plainBytes(bytes);
    core::wipe(bytes);
    if (!checked)
        return unreadable(checked.error().message);
    readSection(content.view(), section, profile);
    if (profile.secret(secretKey).isEmpty())
        return {};
    const auto isPrivate = core::readPrivateFile(path);
    return isPrivate ? Result<void>() : unreadable(isPrivate.error().message);
}

} // namespace

SecretBytes Profile::secret(const QString &name) const
{
    const auto value = m_values.find(name);
    return value == m_values.end() ? SecretBytes() : value->second.clone();
}

void Profile::set(const QString &name, SecretBytes value)
{
    m_values.insert_or_assign(name, std::move(value));
}

Result<Profile> profileFrom(const ProfileFiles &files, const QString &name)
{
    Profile profile;
    const QString section = name == "default"_L1 ? name : u"profile "_s + name;
    if (const auto read = readConfig(files.config, section, profile); !read)
        return failure(read);
    if (files.credentials.isEmpty() || !QFile::exists(files.credentials))
        return profile;
    const auto content = core::readPrivateFile(files.credentials);
    if (!content)
        return unreadable(content.error().message);
    if (const auto checked = codec::checkEncoding(viewOf(*content), files.credentials); !checked)
        return unreadable(checked.error().message);
    readSection(codec::plainBytes(viewOf(*content)).view(), name, profile);
    return profile;
}

} // namespace sb::aws
