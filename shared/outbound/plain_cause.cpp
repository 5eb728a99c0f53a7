#include "shared/outbound/plain_cause.h"

namespace sb::outbound {

QString plainCauseIn(const QByteArray &body)
{
    constexpr qsizetype longest = 300;
    QString text = QString::fromUtf8(body).simplified().left(longest);
    text.removeIf([](QChar c) { return !c.isPrint(); });
    return text.startsWith(u'{') || text.startsWith(u'<') ? QString() : text;
}

} // namespace sb::outbound
