#include "server/platform/common/email_rules.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/visible_text.h"
#include "shared/api/typed_input.h"

#include <algorithm>

#include <QStringList>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr qsizetype maxEmailBytes = 254;
constexpr qsizetype maxLocalPartBytes = 64;

bool isPlausible(const QString &email)
{
    const bool hasBlank =
        std::any_of(email.begin(), email.end(), [](QChar unit) { return unit.isSpace(); });
    if (hasBlank || containsControlCharacter(email) || email.toUtf8().size() > maxEmailBytes)
        return false;
    const QStringList parts = email.split(u'@');
    if (parts.size() != 2 || parts[0].isEmpty() || parts[0].toUtf8().size() > maxLocalPartBytes)
        return false;
    const QStringList labels = parts[1].split(u'.');
    return std::none_of(labels.begin(), labels.end(), [](const QString &label) {
        return label.isEmpty() || label.startsWith(u'-') || label.endsWith(u'-');
    });
}

} // namespace

QString normalisedEmail(QStringView text)
{
    return text.trimmed().toString().toLower();
}

core::Result<QString> checkEmail(QStringView text, const QString &pointer)
{
    if (const QString fault = api::validateTypedAddress(text.toString()); !fault.isEmpty())
        return core::failure(core::ErrorCode::InvalidValue, fault, pointer);
    return checkExistingEmail(text, pointer);
}

core::Result<QString> checkExistingEmail(QStringView text, const QString &pointer)
{
    QString email = normalisedEmail(text);
    if (!isPlausible(email))
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must be an email address such as ada@example.org"_s, pointer);
    if (const QString fault = validateVisible(email); !fault.isEmpty())
        return core::failure(core::ErrorCode::InvalidValue, fault, pointer);
    return email;
}

core::Failure addressTaken(const QString &email)
{
    return core::failure(
        core::ErrorCode::Conflict,
        u"A user with the email address %1 already exists. If that account belongs to someone who "
        u"has left, change its email address first: sbctl user update"_s.arg(email),
        u"/email"_s);
}

std::optional<QString> mailboxOf(const QString &email)
{
    const QString local = email.section(u'@', 0, 0);
    // An address literal in brackets (RFC 5321, section 4.1.3) is already ASCII.
    const QString given = email.section(u'@', 1);
    const QByteArray host = given.startsWith(u'[') ? given.toLatin1() : QUrl::toAce(given);
    const bool isPlain = std::all_of(local.begin(), local.end(), [](QChar c) {
        return c > u' ' && c < QChar(0x7f) && !u"<>,;\"\\"_s.contains(c);
    });
    if (local.isEmpty() || host.isEmpty() || !isPlain)
        return std::nullopt;
    return local + u'@' + QString::fromLatin1(host);
}

} // namespace sb::domain
