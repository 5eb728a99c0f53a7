#include "shared/core/timestamp_text.h"

#include <chrono>

namespace sb::core {

namespace {

constexpr std::int64_t secondsPerDay = 86'400;

struct Civil
{
    int year = 0;
    unsigned month = 0;
    unsigned day = 0;
    std::int64_t secondOfDay = 0;
};

Civil civilOf(std::int64_t seconds)
{
    std::int64_t day = seconds / secondsPerDay;
    std::int64_t rest = seconds % secondsPerDay;
    if (rest < 0) {
        rest += secondsPerDay;
        --day;
    }
    const std::chrono::year_month_day date{
        std::chrono::sys_days{std::chrono::days{static_cast<int>(day)}}};
    return {static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
            static_cast<unsigned>(date.day()), rest};
}

/// Writes `number` as `count` digits with leading zeros. It must not have more digits.
void putDigits(char *at, std::int64_t number, int count)
{
    for (int place = count - 1; place >= 0; --place) {
        at[place] = static_cast<char>('0' + number % 10);
        number /= 10;
    }
}

constexpr qsizetype wholeSize = sizeof "0000-00-00T00:00:00" - 1;

/// Formats the date and time with six fraction digits. It supports the years 0000 to 9999, which
/// covers every result of timestampFromText() and of PostgreSQL's now().
QByteArray withMicros(Timestamp time)
{
    const Civil at = civilOf(time.seconds());
    QByteArray text("0000-00-00T00:00:00.000000");
    char *to = text.data();
    putDigits(to, at.year, 4);
    putDigits(to + 5, at.month, 2);
    putDigits(to + 8, at.day, 2);
    putDigits(to + 11, at.secondOfDay / 3600, 2);
    putDigits(to + 14, at.secondOfDay / 60 % 60, 2);
    putDigits(to + 17, at.secondOfDay % 60, 2);
    putDigits(to + 20, time.micros - time.seconds() * 1'000'000, 6);
    return text;
}

/// Reads digits and fixed characters from the front of a text, and records any mismatch.
class Scanner
{
public:
    explicit Scanner(QByteArrayView text) : m_text(text) {}

    int digits(qsizetype count)
    {
        int number = 0;
        for (qsizetype read = 0; read < count; ++read) {
            if (!nextIsDigit()) {
                m_isWellFormed = false;
                return 0;
            }
            number = number * 10 + (m_text[m_at++] - '0');
        }
        return number;
    }

    void expect(char wanted) { m_isWellFormed = accept(wanted) && m_isWellFormed; }

    bool accept(char wanted)
    {
        if (m_at >= m_text.size() || m_text[m_at] != wanted)
            return false;
        ++m_at;
        return true;
    }

    [[nodiscard]] bool nextIsDigit() const
    {
        return m_at < m_text.size() && m_text[m_at] >= '0' && m_text[m_at] <= '9';
    }

    [[nodiscard]] bool isWellFormed() const { return m_isWellFormed; }

    [[nodiscard]] bool isAtEnd() const { return m_at == m_text.size(); }

private:
    QByteArrayView m_text;
    qsizetype m_at = 0;
    bool m_isWellFormed = true;
};

/// Reads a fraction of one to nine digits as microseconds. Returns a negative value for any other
/// number of digits.
int fractionOf(Scanner &scanner)
{
    int micros = 0;
    int read = 0;
    for (; scanner.nextIsDigit(); ++read) {
        const int digit = scanner.digits(1);
        if (read < 6)
            micros = micros * 10 + digit;
    }
    if (read < 1 || read > 9)
        return -1;
    for (int missing = read; missing < 6; ++missing)
        micros *= 10;
    return micros;
}

enum class Syntax { Rfc3339, Sql };

/// Returns the offset in seconds east of UTC, or nullopt if there is none.
std::optional<int> offsetOf(Scanner &scanner, Syntax syntax)
{
    if (scanner.accept('Z'))
        return 0;
    const bool isEast = scanner.accept('+');
    if (!isEast && !scanner.accept('-'))
        return std::nullopt;
    const int hours = scanner.digits(2);
    // PostgreSQL omits zero minutes, and adds seconds for historical dates.
    const bool hasMinutes = scanner.accept(':');
    const int minutes = hasMinutes ? scanner.digits(2) : 0;
    if (hours > 23 || minutes > 59 || (!hasMinutes && syntax == Syntax::Rfc3339))
        return std::nullopt;
    const int seconds = hours * 3600 + minutes * 60 +
                        (syntax == Syntax::Sql && scanner.accept(':') ? scanner.digits(2) : 0);
    return isEast ? seconds : -seconds;
}

std::optional<Timestamp> parse(QByteArrayView text, Syntax syntax)
{
    Scanner scanner(text);
    int year = scanner.digits(4);
    // The end of 9999 in a western time zone is already 10000 in UTC.
    if (syntax == Syntax::Sql && scanner.nextIsDigit())
        year = year * 10 + scanner.digits(1);
    scanner.expect('-');
    const int month = scanner.digits(2);
    scanner.expect('-');
    const int day = scanner.digits(2);
    scanner.expect(syntax == Syntax::Sql ? ' ' : 'T');
    const int hour = scanner.digits(2);
    scanner.expect(':');
    const int minute = scanner.digits(2);
    scanner.expect(':');
    const int second = scanner.digits(2);
    const int micros = scanner.accept('.') ? fractionOf(scanner) : 0;
    const auto offset = offsetOf(scanner, syntax);
    if (!offset || micros < 0 || !scanner.isWellFormed() || !scanner.isAtEnd())
        return std::nullopt;

    const std::chrono::year_month_day date{std::chrono::year{year},
                                           std::chrono::month{static_cast<unsigned>(month)},
                                           std::chrono::day{static_cast<unsigned>(day)}};
    if (year < 1 || !date.ok() || hour > 23 || minute > 59 || second > 59)
        return std::nullopt;
    const std::int64_t days = std::chrono::sys_days{date}.time_since_epoch().count();
    const std::int64_t seconds =
        days * secondsPerDay + hour * 3600 + minute * 60 + second - *offset;
    return Timestamp{seconds * 1'000'000 + micros};
}

} // namespace

QByteArray toTextT9(Timestamp time)
{
    return withMicros(time) + "000Z";
}

QByteArray toTextTn(Timestamp time)
{
    QByteArray text = withMicros(time);
    qsizetype size = text.size();
    while (size > wholeSize && text[size - 1] == '0')
        --size;
    // Drop the decimal point too if no fraction is left.
    text.truncate(size == wholeSize + 1 ? wholeSize : size);
    return text + 'Z';
}

QByteArray toTextTs(Timestamp time)
{
    return withMicros(time).first(wholeSize) + 'Z';
}

std::optional<Timestamp> timestampFromText(QStringView text)
{
    return parse(text.toLatin1(), Syntax::Rfc3339);
}

std::optional<Timestamp> timestampFromSql(QByteArrayView text)
{
    return parse(text, Syntax::Sql);
}

} // namespace sb::core
