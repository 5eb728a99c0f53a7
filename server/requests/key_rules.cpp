#include "server/requests/key_rules.h"

#include "server/platform/common/name_rules.h"
#include "server/platform/common/visible_text.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/store_rules.h"
#include "shared/contract/read_key_names.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QSet>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr qsizetype maxKeyCharacters = 253;
constexpr qsizetype maxKeyBytesOfRequest = 16 * 1024;

core::Failure refuse(const QString &why, const QString &pointer)
{
    return core::failure(core::ErrorCode::InvalidValue, why, pointer);
}

bool isLayout(QChar character)
{
    return character == u'\n' || character == u'\r' || character == u'\t';
}

} // namespace

core::Result<void> checkKeyName(const QString &name, const QString &pointer)
{
    if (name.trimmed().isEmpty())
        return refuse(u"Key names cannot be blank."_s, pointer);
    if (characterCount(name) > maxKeyCharacters)
        return refuse(u"The key %1 must be at most 253 characters."_s.arg(core::quoted(name)),
                      pointer);
    if (containsControlCharacter(name))
        return refuse(u"The key %1 must not contain control characters."_s.arg(core::quoted(name)),
                      pointer);
    return {};
}

core::Result<void> checkPostedKeyName(const QString &name)
{
    if (const QString why = contract::whyKeyIsUnreadable(name); !why.isEmpty())
        return refuse(why, u"/key_name"_s);
    return {};
}

core::Result<void> checkKeyNamesSize(const QStringList &names, const QString &pointer)
{
    if (names.join(QString()).toUtf8().size() > maxKeyBytesOfRequest)
        return refuse(
            u"The key names in a request can total at most 16 KiB. Split the keys across several requests."_s,
            pointer);
    return {};
}

core::Result<void> checkTargetKeys(const QStringList &names, const QString &pointer)
{
    if (names.size() > maxKeys)
        return refuse(u"A request can have at most 100 keys."_s, pointer);
    QSet<QString> seen;
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QString place = core::jsonPointer(pointer, QString::number(i));
        if (auto wellFormed = checkKeyName(names[i], place); !wellFormed)
            return wellFormed;
        if (seen.contains(names[i]))
            return refuse(u"The key %1 is listed twice."_s.arg(core::quoted(names[i])), place);
        seen += names[i];
    }
    return checkKeyNamesSize(names, pointer);
}

core::Result<api::GeneratedValue> checkGenerated(const api::GeneratedValue &wanted,
                                                 const QString &pointer)
{
    api::GeneratedValue checked{.length = wanted.length, .alphabet = wanted.alphabetOrDefault()};
    if (const auto fault = api::validateGenerated(checked.length, checked.alphabet))
        return refuse(fault->rule, pointer + u"/generate/"_s + fault->member);
    return checked;
}

core::Result<void> checkValueSize(std::size_t bytes, const QString &pointer)
{
    if (bytes > maxValueBytes)
        return refuse(u"must be at most 1 MiB"_s, pointer);
    return {};
}

core::Result<void> checkJustification(const QString &text, bool required, const QString &pointer)
{
    const bool isBlank = text.trimmed().isEmpty();
    if (required && isBlank)
        return refuse(u"must not be blank"_s, pointer);
    if (!isBlank && !isVisible(text))
        return refuse(u"must contain visible characters"_s, pointer);
    if (characterCount(text) > maxJustificationCharacters)
        return refuse(u"must be at most 4,000 characters"_s, pointer);
    // Unicode direction marks are allowed, because some writing systems need them.
    if (std::any_of(text.begin(), text.end(), [](QChar character) {
            return character.category() == QChar::Other_Control && !isLayout(character);
        }))
        return refuse(u"must not contain control characters"_s, pointer);
    return {};
}

core::Result<void> checkKeysToRead(const api::AccessRequest &request)
{
    const QString pointer = u"/target_keys"_s;
    if (auto paired = checkDatabaseUserRead(request); !paired)
        return paired;
    if (auto named = checkTargetKeys(request.targetKeys, pointer); !named)
        return named;
    for (qsizetype i = 0; i < request.targetKeys.size(); ++i) {
        const QString fault =
            api::validateStoreKey(request.targetProviderType, request.targetKeys[i]);
        if (!fault.isEmpty())
            return core::failure(core::ErrorCode::InvalidValue, fault,
                                 core::jsonPointer(pointer, QString::number(i)));
    }
    return {};
}

} // namespace sb::domain
