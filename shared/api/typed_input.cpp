#include "shared/api/typed_input.h"

#include <QRegularExpression>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

std::vector<NameParts> readingsWithMount(const NameParts &typed)
{
    constexpr int maxMountSegments = 8;
    std::vector<NameParts> readings;
    qsizetype slash = typed.mount ? -1 : typed.path.indexOf(u'/', 1);
    for (int segments = 0; slash > 0 && segments < maxMountSegments; ++segments) {
        NameParts reading = typed;
        reading.mount = typed.path.first(slash);
        reading.path = typed.path.sliced(slash + 1);
        readings.push_back(reading);
        if (reading.path.startsWith("data/"_L1) || reading.path.startsWith("metadata/"_L1)) {
            reading.path = reading.path.section(u'/', 1);
            readings.push_back(reading);
        }
        slash = typed.path.indexOf(u'/', slash + 1);
    }
    return readings;
}

/// Turns `shop/**/*` into `shop/`. We avoid a regular expression, which would take quadratic time
/// on a run of asterisks.
QString withoutTrailingStars(const QString &path)
{
    qsizetype end = path.size();
    for (qsizetype at = end - 1; at >= 0 && (path[at] == u'*' || path[at] == u'/'); --at) {
        if (path[at] == u'*')
            end = at;
    }
    return path.left(end);
}

} // namespace

PathReadings readTypedPath(const NameParts &typed)
{
    static const QRegularExpression slashes(uR"([/\\]+)"_s);
    static const QRegularExpression leadingDots(uR"(\A(?:\./)++)"_s);
    PathReadings readings{.withMount = readingsWithMount(typed)};
    NameParts plain = typed;
    plain.path =
        withoutTrailingStars(typed.path.trimmed().replace(slashes, u"/"_s).remove(leadingDots));
    if (plain.path.startsWith(u'/')) {
        readings.guesses.push_back(plain);
        plain.path.remove(0, 1);
    }
    readings.plain = plain.path;
    readings.guesses.push_back(plain);
    for (NameParts &reading : readingsWithMount(plain))
        readings.guesses.push_back(std::move(reading));
    return readings;
}

QString validateTypedKey(const QString &key, const QStringList &known)
{
    return !key.contains(u'=') || known.contains(key)
               ? QString()
               : u"A key name contains “=” and does not match a known key. Make sure it doesn't "
                 u"include a value, because key names are not kept secret."_s;
}

QString validateTypedAddress(const QString &text)
{
    // Check the length first, because the pattern below takes quadratic time on input with many
    // colons.
    constexpr qsizetype maxLength = 254;
    const QString address = text.trimmed();
    if (address.size() > maxLength)
        return u"must be a single email address of at most %1 characters"_s.arg(maxLength);
    // Allow the colons in an address literal, such as ada@[IPv6:2001:db8::1] (RFC 5321, section
    // 4.1.3).
    static const QRegularExpression marks(uR"([,;<>]|:(?![^\[@]*\]\z))"_s);
    return address.contains(marks) ? u"must be a single plain email address such as "
                                     u"ada@example.org, without “,”, “;”, “:”, “<” or “>”"_s
                                   : QString();
}

QStringList addressesIn(const QString &list)
{
    const QString commaSeparated = QString(list).replace(u';', u',').replace(u'\n', u',');
    QStringList addresses;
    for (const QStringView part : commaSeparated.tokenize(u',')) {
        if (const QStringView address = part.trimmed(); !address.isEmpty())
            addresses.append(address.toString());
    }
    return addresses.isEmpty() ? QStringList{list} : addresses;
}

} // namespace sb::api
