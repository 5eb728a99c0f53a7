#include "shared/api/generated_text.h"

#include <algorithm>

#include <QStringList>

namespace sb::api {

using namespace Qt::StringLiterals;

bool isLettersAndDigits(const QString &alphabet)
{
    // The server refuses an alphabet with the same character twice.
    constexpr qsizetype all = 26 + 26 + 10;
    return alphabet.isEmpty() ||
           (alphabet.size() == all &&
            std::all_of(alphabet.begin(), alphabet.end(), [](QChar character) {
                return character.unicode() < 128 && character.isLetterOrNumber();
            }));
}

QString generatedText(const QJsonObject &values)
{
    QStringList parts;
    for (auto member = values.begin(); member != values.end(); ++member) {
        const QJsonObject value = member.value().toObject();
        const QString length = QString::number(value.value("length"_L1).toInt());
        const QString alphabet = value.value("alphabet"_L1).toString();
        parts.append(isLettersAndDigits(alphabet)
                         ? u"%1 (%2 letters and digits)"_s.arg(member.key(), length)
                         : u"%1 (%2 characters of %3)"_s.arg(member.key(), length, alphabet));
    }
    return parts.join(u", "_s);
}

} // namespace sb::api
