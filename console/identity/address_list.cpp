#include "console/identity/address_list.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the pattern for one list entry. Text only counts as a name if angle brackets or a tab
/// follow it. Otherwise, a mistyped address could be mistaken for the name that belongs to the next
/// address.
QRegularExpression addressEntryPattern()
{
    const QString name = uR"re(("(?:[^"\\\v]|\\.)*"|'[^'<>\v]*'|[^<>@;\t\v]*))re"_s;
    const QString address = uR"re((?:mailto:)?([^\s<>,;"@]+@[^\s<>,;"]+))re"_s;
    // In each of the three forms, the name is group 1 and the address group 2.
    return QRegularExpression(uR"(\G(?|%1\h*<\h*%2\h*>|%1\t\h*%2|()%2))"_s.arg(name, address),
                              QRegularExpression::UseUnicodePropertiesOption);
}

QString withoutNameQuotes(QString name)
{
    static const QRegularExpression quoted(uR"(^["'“„](.*)["'”“]$)"_s);
    static const QRegularExpression escaped(uR"(\\(.))"_s);
    name = name.simplified();
    const QRegularExpressionMatch inside = quoted.match(name);
    return inside.hasMatch() ? inside.captured(1).replace(escaped, uR"(\1)"_s).trimmed() : name;
}

void addInvitee(std::vector<api::Invitee> &people, const QString &address, const QString &name)
{
    const auto isSame = [&](const QString &text) {
        return text.compare(address, Qt::CaseInsensitive) == 0;
    };
    auto person = std::ranges::find_if(people, isSame, &api::Invitee::email);
    if (person == people.end())
        person = people.insert(people.end(), api::Invitee{.email = address});
    // Email clients repeat the address as the name if they don't know one.
    if (person->displayName.isEmpty() && !isSame(name))
        person->displayName = name;
}

} // namespace

core::Result<std::vector<api::Invitee>> readAddressList(const QString &text)
{
    static const QRegularExpression entry = addressEntryPattern();
    static const QRegularExpression beginning(uR"([^\h\v,;])"_s);
    static const QRegularExpression ending(uR"([\v,;])"_s);
    std::vector<api::Invitee> people;
    for (qsizetype at = text.indexOf(beginning); at >= 0;) {
        const QRegularExpressionMatch found = entry.match(text, at);
        if (!found.hasMatch())
            return core::failure(
                core::ErrorCode::InvalidValue,
                tr("“%1” is not a valid email address. Use the format ben@example.org or Ben "
                   "Okafor <ben@example.org>.")
                    .arg(oneLine(text.mid(at, 60).section(ending, 0, 0).trimmed())));
        addInvitee(people, found.captured(2), withoutNameQuotes(found.captured(1)));
        at = text.indexOf(beginning, found.capturedEnd());
    }
    if (people.empty())
        return core::failure(core::ErrorCode::InvalidValue, tr("Enter an email address."));
    return people;
}

QString addressLine(const api::Invitee &person)
{
    QString name = person.displayName;
    name.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s);
    return name.isEmpty() ? person.email : u"\"%1\" <%2>"_s.arg(name, person.email);
}

} // namespace sb::console
