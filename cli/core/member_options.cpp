#include "cli/core/member_options.h"

#include "cli/terminal/time_input.h"
#include "shared/api/provider_types.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString none = QStringLiteral("none");

Result<QJsonValue> valueOf(const MemberOption &member, const QStringList &given)
{
    const QString &text = given.last();
    bool isNumber = false;
    const qint64 number = text.toLongLong(&isNumber);
    switch (member.form) {
    case MemberForm::Text:
    case MemberForm::TextIfAny:
        return QJsonValue(text);
    case MemberForm::Integer:
        if (!isNumber)
            return failure(ErrorCode::InvalidValue,
                           u"%1 must be a whole number."_s.arg(member.option));
        return QJsonValue(number);
    case MemberForm::Flag:
        if (text != "yes"_L1 && text != "no"_L1)
            return failure(ErrorCode::InvalidValue, u"%1 must be yes or no."_s.arg(member.option));
        return QJsonValue(text == "yes"_L1);
    case MemberForm::Seconds: {
        const auto duration = durationOfOption(member.option, text);
        if (!duration)
            return failure(
                ErrorCode::InvalidValue,
                u"%1 must be a duration such as 14d, 2h30m or 90m."_s.arg(member.option));
        return QJsonValue(qint64(duration->count()));
    }
    case MemberForm::Texts:
        return QJsonValue(QJsonArray::fromStringList(given));
    case MemberForm::List:
        break;
    }
    return QJsonValue(given == QStringList{none} ? QJsonArray()
                                                 : QJsonArray::fromStringList(given));
}

/// Returns `--kv-mount` for `kvMount`.
QString flagOf(QStringView name)
{
    QString flag = u"--"_s;
    for (const QChar letter : name) {
        if (letter.isUpper())
            flag += u'-';
        flag += letter.toLower();
    }
    return flag;
}

} // namespace

std::vector<Option> optionsOf(const std::vector<MemberOption> &members)
{
    std::vector<Option> options;
    options.reserve(members.size());
    for (const MemberOption &member : members)
        options.push_back({member.option, member.valueName, member.help,
                           member.form == MemberForm::List || member.form == MemberForm::Texts,
                           member.words});
    return options;
}

Result<void> setMembers(QJsonObject &object, const std::vector<MemberOption> &members,
                        const Invocation &given)
{
    for (const MemberOption &member : members) {
        if (!given.has(member.option) ||
            (member.form == MemberForm::TextIfAny && given.value(member.option).isEmpty()))
            continue;
        if (member.mayBeNone && given.value(member.option) == none) {
            object.remove(member.member);
            continue;
        }
        const auto value = valueOf(member, given.options.value(member.option));
        if (!value)
            return failure(value);
        object.insert(member.member, *value);
    }
    return {};
}

const std::vector<MemberOption> &providerMemberOptions()
{
    static const std::vector<MemberOption> table = [] {
        std::vector<MemberOption> all;
        for (const api::ProviderType &type : api::providerTypes) {
            for (const api::ProviderOption &option : type.options) {
                if (!option.help.isEmpty())
                    all.push_back({.option = flagOf(option.name),
                                   .valueName = u"PATH"_s,
                                   .help = u"%1 (%2)"_s.arg(option.help, type.name),
                                   .member = option.name.toString()});
            }
        }
        return all;
    }();
    return table;
}

Result<QJsonObject> pairsFrom(const QStringList &texts)
{
    QJsonObject pairs;
    if (texts == QStringList{none})
        return pairs;
    for (const QString &text : texts) {
        const qsizetype equals = text.indexOf(u'=');
        if (equals <= 0)
            return failure(ErrorCode::InvalidValue,
                           u"“%1” is not in KEY=VALUE format."_s.arg(text));
        const QString key = text.first(equals);
        if (pairs.contains(key))
            return failure(ErrorCode::InvalidValue,
                           u"The key “%1” was specified twice."_s.arg(key));
        pairs.insert(key, text.mid(equals + 1));
    }
    return pairs;
}

} // namespace sb::cli
