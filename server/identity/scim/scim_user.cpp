#include "server/identity/scim/scim_user.h"

#include "server/platform/common/email_rules.h"
#include "server/platform/common/name_rules.h"
#include "shared/core/wording.h"

#include <array>

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qsizetype maxScimTextLength = 500;

struct TextAttribute
{
    /// In lowercase. Sub-attributes of `name` follow a dot.
    QStringView path;
    /// The name as spelled in the standard.
    QStringView name;
    QString ScimUser::*member;
    bool mayBeEmpty = true;
};

constexpr std::array textAttributes{
    TextAttribute{u"username", u"userName", &ScimUser::userName, false},
    // externalId can't be cleared, because it is the link to the person.
    TextAttribute{u"externalid", u"externalId", &ScimUser::externalId, false},
    TextAttribute{u"displayname", u"displayName", &ScimUser::displayName},
    TextAttribute{u"name.givenname", u"name.givenName", &ScimUser::givenName},
    TextAttribute{u"name.familyname", u"name.familyName", &ScimUser::familyName},
    TextAttribute{u"name.formatted", u"name.formatted", &ScimUser::formattedName},
};

core::Failure wrongValue(QStringView name, QStringView rule)
{
    return failure(ErrorCode::InvalidField, u"%1 %2."_s.arg(name, rule));
}

Result<void> setText(ScimUser &user, const TextAttribute &attribute, const ScimOperation &operation)
{
    const bool isRemoved = operation.action == ScimAction::Remove;
    if (!isRemoved && !operation.value.isString())
        return wrongValue(attribute.name, u"must be a string");
    const QString text = isRemoved ? QString() : operation.value.toString().trimmed();
    if (text.isEmpty() && !attribute.mayBeEmpty)
        return wrongValue(attribute.name, u"must not be empty");
    if (text.size() > maxScimTextLength || containsControlCharacter(text))
        return wrongValue(attribute.name,
                          u"must be at most 500 characters, with no control characters");
    user.*attribute.member = text;
    return {};
}

/// Some versions of Entra ID send the boolean as a string.
Result<void> setActive(ScimUser &user, const ScimOperation &operation)
{
    const QString word = operation.value.toString().toLower();
    const bool isBoolean = operation.value.isBool() || word == "true"_L1 || word == "false"_L1;
    if (operation.action == ScimAction::Remove || !isBoolean)
        return wrongValue(u"active", u"must be true or false");
    user.active = operation.value.toBool() || word == "true"_L1;
    return {};
}

/// Returns the work address from a list of emails, falling back to the primary address and then to
/// the first.
QString workAddressIn(const QJsonValue &value)
{
    const QJsonArray all = value.isArray() ? value.toArray() : QJsonArray{value};
    QString best;
    int bestRank = 0;
    for (const QJsonValue each : all) {
        const QJsonObject address = each.toObject();
        const bool isWork = scimMember(address, u"type").toString().toLower() == "work"_L1;
        const bool isPrimary = scimMember(address, u"primary").toBool();
        const int rank = 1 + (isPrimary ? 1 : 0) + (isWork ? 2 : 0);
        if (rank > bestRank) {
            best = each.isString() ? each.toString() : scimMember(address, u"value").toString();
            bestRank = rank;
        }
    }
    return best;
}

Result<void> setEmail(ScimUser &user, const ScimOperation &operation)
{
    const auto &where = operation.path.where;
    const bool isWork = !where ||
                        (where->attribute == "type"_L1 && where->value.toLower() == "work"_L1) ||
                        where->attribute == "primary"_L1;
    // We only store the work address itself, not other addresses or sub-attributes.
    if (!isWork || (!operation.path.part.isEmpty() && operation.path.part != "value"_L1))
        return {};
    static constexpr TextAttribute attribute{u"emails", u"emails", &ScimUser::email};
    ScimOperation whole = operation;
    if (!operation.value.isString())
        whole.value = workAddressIn(operation.value);
    return setText(user, attribute, whole);
}

Result<void> apply(ScimUser &user, const ScimOperation &operation)
{
    const ScimPath &path = operation.path;
    if (path.attribute == "active"_L1)
        return setActive(user, operation);
    if (path.attribute == "emails"_L1)
        return setEmail(user, operation);
    if (path.attribute == "name"_L1 && path.part.isEmpty() && operation.value.isObject()) {
        const QJsonObject parts = operation.value.toObject();
        for (auto part = parts.begin(); part != parts.end(); ++part) {
            const ScimOperation one{
                .action = operation.action,
                .path = {.attribute = path.attribute, .part = part.key().toLower()},
                .value = part.value()};
            if (part.value().isNull())
                continue;
            if (const auto applied = apply(user, one); !applied)
                return applied;
        }
        return {};
    }
    const QString whole = path.part.isEmpty() ? path.attribute : path.attribute + u'.' + path.part;
    for (const TextAttribute &attribute : textAttributes) {
        if (whole == attribute.path)
            return setText(user, attribute, operation);
    }
    return {};
}

} // namespace

Result<ScimUser> withOperations(ScimUser user, const std::vector<ScimOperation> &operations)
{
    for (const ScimOperation &operation : operations) {
        if (const auto applied = apply(user, operation); !applied)
            return failure(applied);
    }
    if (user.userName.isEmpty())
        return failure(ErrorCode::InvalidField, u"userName is required."_s);
    return user;
}

QString nameOf(const ScimUser &user)
{
    for (const QString &name :
         {user.displayName, user.formattedName, QString(user.givenName + u' ' + user.familyName)}) {
        if (const auto fit = checkName(name, {}))
            return *fit;
    }
    return {};
}

Result<QString> emailOf(const ScimUser &user)
{
    for (const QString &address : {user.email, user.userName}) {
        if (auto email = checkExistingEmail(address, {}))
            return email;
    }
    return failure(ErrorCode::InvalidField,
                   u"The user must have an email address, either in emails or as userName."_s);
}

} // namespace sb::domain
