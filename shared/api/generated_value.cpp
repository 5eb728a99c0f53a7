#include "shared/api/generated_value.h"

#include <algorithm>

#include <QSet>

namespace sb::api {

using namespace Qt::StringLiterals;

QString GeneratedValue::alphabetOrDefault() const
{
    return alphabet.isEmpty() ? u"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"_s
                              : alphabet;
}

std::optional<GeneratedFault> validateGenerated(int length, const QString &alphabet)
{
    constexpr qsizetype minCharacters = 10;
    if (length < minGeneratedLength || length > maxGeneratedLength)
        return GeneratedFault{u"length"_s, u"must be between 8 and 1,024"_s};
    if (std::any_of(alphabet.begin(), alphabet.end(),
                    [](QChar character) { return character <= u' ' || character > u'~'; }))
        return GeneratedFault{
            u"alphabet"_s,
            u"must contain only ASCII characters, with no spaces or control characters"_s};
    // Reject duplicates, because a character that is listed twice would be picked twice as often.
    if (QSet<QChar>(alphabet.begin(), alphabet.end()).size() != alphabet.size())
        return GeneratedFault{u"alphabet"_s, u"must not contain duplicate characters"_s};
    if (alphabet.size() < minCharacters)
        return GeneratedFault{u"alphabet"_s, u"must contain at least 10 characters"_s};
    return std::nullopt;
}

} // namespace sb::api
