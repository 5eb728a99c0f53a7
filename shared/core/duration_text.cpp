#include "shared/core/duration_text.h"

#include <array>
#include <cmath>

namespace sb::core {

namespace {

struct Unit
{
    QStringView name;
    qint64 milliseconds;
};

constexpr std::array<Unit, 5> units{
    {{u"h", 3'600'000}, {u"ms", 1}, {u"m", 60'000}, {u"s", 1'000}, {u"d", 86'400'000}}};
constexpr double longest = 100.0 * 366 * 24 * 3'600'000;

bool isNumberCharacter(QChar c)
{
    return (c >= u'0' && c <= u'9') || c == u'.';
}

} // namespace

std::optional<std::chrono::milliseconds> durationFromText(QStringView text)
{
    if (text == u"0")
        return std::chrono::milliseconds(0);
    if (text.isEmpty())
        return std::nullopt;
    double total = 0;
    while (!text.isEmpty()) {
        qsizetype digits = 0;
        while (digits < text.size() && isNumberCharacter(text[digits]))
            ++digits;
        bool isNumber = false;
        const double number = text.first(digits).toDouble(&isNumber);
        const QStringView behind = text.sliced(digits);
        const auto *unit = units.begin();
        while (unit != units.end() && !behind.startsWith(unit->name))
            ++unit;
        if (!isNumber || unit == units.end())
            return std::nullopt;
        total += number * static_cast<double>(unit->milliseconds);
        text = behind.sliced(unit->name.size());
    }
    if (total > longest)
        return std::nullopt;
    return std::chrono::milliseconds(std::llround(total));
}

} // namespace sb::core
