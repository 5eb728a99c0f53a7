#include "shared/api/generated_text.h"

#include <algorithm>

#include <QStringList>

namespace sb::api {

using namespace Qt::StringLiterals;

bool isLettersAndDigits(const QString &alphabet)
{
    // The server rejects alphabets with duplicates, so 62 letters and digits must be the complete
    // set.
    constexpr qsizetype all = 26 + 26 + 10;
    return alphabet.isEmpty() ||
           (alphabet.size() == all &&
            std::all_of(alphabet.begin(), alphabet.end(), [](QChar character) {
                return character.unicode() < 128 && character.isLetterOrNumber();
            }));
}

QString generatedKindText(const QJsonObject &value)
{
    const QString length = QString::number(value.value("length"_L1).toInt());
    const QString alphabet = value.value("alphabet"_L1).toString();
    return isLettersAndDigits(alphabet) ? u"%1 letters and digits"_s.arg(length)
                                        : u"%1 characters from %2"_s.arg(length, alphabet);
}

QString generatedText(const QJsonObject &values)
{
    QStringList parts;
    for (auto member = values.begin(); member != values.end(); ++member)
        parts.append(u"%1 (%2)"_s.arg(member.key(), generatedKindText(member.value().toObject())));
    return parts.join(u", "_s);
}

} // namespace sb::api
