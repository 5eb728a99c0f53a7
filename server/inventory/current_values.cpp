#include "server/inventory/current_values.h"

#include "shared/checks/plain_settings.h"
#include "shared/core/invisible_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::ComparedState;

namespace {

/// Such characters would be laid out so that the two sides of `old → new` swap places.
bool isRightToLeft(char32_t character)
{
    const QChar::Direction direction = QChar::direction(character);
    return direction == QChar::DirR || direction == QChar::DirAL || direction == QChar::DirAN;
}

/// Escapes every character that is invisible or right-to-left, or looks like a space without being
/// one.
QString withVisibleCharacters(const QString &text)
{
    QString shown;
    for (const char32_t character : text.toStdU32String()) {
        const QString units = QString::fromUcs4(&character, 1);
        // U+2800 is the blank Braille pattern.
        const bool isBlank = QChar::isSpace(character) || character == U'\u2800';
        if (character == U' ' || (QChar::isPrint(character) && !isBlank &&
                                  !core::isInvisible(character) && !isRightToLeft(character))) {
            shown += units;
        } else if (const qsizetype at = u"\n\r\t"_s.indexOf(units); at >= 0) {
            shown += u'\\' + u"nrt"_s.sliced(at, 1);
        } else {
            for (const QChar unit : units)
                shown += u"\\u%1"_s.arg(int{unit.unicode()}, 4, 16, QChar(u'0'));
        }
    }
    return shown;
}

/// Returns whether a string without quotes could be taken for a different value, or for the
/// words and signs around it.
bool needsQuotes(const QString &text)
{
    static const QStringList words{u"hidden"_s, u"missing"_s, u"unknown"_s,
                                   u"new"_s,    u"removed"_s, u"earlier value"_s};
    return text.isEmpty() || text != text.simplified() || text != withVisibleCharacters(text) ||
           text.startsWith(u'"') || text.startsWith(u'(') || text.endsWith(u')') ||
           text.contains(u'→') || words.contains(text, Qt::CaseInsensitive);
}

} // namespace

bool CurrentValues::isListed(const QString &key) const
{
    return checks::isListedKey(plainKeys, key, place.location.effectiveRef, isOneValue);
}

ComparedState CurrentValues::stateOf(const QString &key) const
{
    if (!keys)
        return isAbsent ? ComparedState::Missing : ComparedState::Unknown;
    if (!keys->contains(key))
        return ComparedState::Missing;
    if (valueOf(key))
        return ComparedState::Plain;
    return isListed(key) && !values.contains(key) ? ComparedState::Unknown : ComparedState::Hidden;
}

std::optional<api::PlainValue> CurrentValues::valueOf(const QString &key) const
{
    const auto found = values.find(key);
    return found == values.end() ? std::nullopt : found->second;
}

bool CurrentValues::lacksListedValue() const
{
    if (!keys)
        return !plainKeys.isEmpty();
    return std::ranges::any_of(*keys,
                               [&](const QString &key) { return isListed(key) && !valueOf(key); });
}

bool maySeeCurrentValues(const Caller &caller, const ScopeTarget &place)
{
    namespace permissions = model::permissions;
    return holdsFor(caller, permissions::secretList, place) &&
           (holdsFor(caller, permissions::secretRequest, place) ||
            holdsFor(caller, permissions::secretApprove, place));
}

QString plainValueText(const api::PlainValue &value, const std::optional<api::PlainValue> &other)
{
    QString text = value.text;
    if (api::isString(value.type) && needsQuotes(text))
        text = u'"' + text.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s) + u'"';
    text = withVisibleCharacters(text);
    if (other && other->type != value.type)
        text += u" (%1)"_s.arg(QString(value.type.text()).replace(u'_', u' '));
    return text;
}

} // namespace sb::domain
