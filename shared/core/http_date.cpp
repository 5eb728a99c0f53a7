#include "shared/core/http_date.h"

#include "shared/core/timestamp_text.h"

#include <QRegularExpression>
#include <QStringList>

namespace sb::core {

using namespace Qt::StringLiterals;

// Qt's parser isn't used because it reads the text as local time, and so changes or rejects a time
// that the local zone skips for daylight saving time.
std::optional<Timestamp> timestampFromHttpDate(QByteArrayView text)
{
    static const QStringList months =
        u"Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec"_s.split(u' ');
    static const QRegularExpression format(
        uR"(\A(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), (\d\d) (\w{3}) (\d{4}) (\d\d:\d\d:\d\d) GMT\z)"_s);

    const QRegularExpressionMatch parts = format.match(QString::fromLatin1(text.trimmed()));
    if (!parts.hasMatch())
        return std::nullopt;
    // An unknown month becomes 00, which is rejected like any other impossible date.
    const QString month =
        QString::number(months.indexOf(parts.captured(2)) + 1).rightJustified(2, u'0');
    return timestampFromText(
        u"%1-%2-%3T%4Z"_s.arg(parts.captured(3), month, parts.captured(1), parts.captured(4)));
}

} // namespace sb::core
