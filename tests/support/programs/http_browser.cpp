#include "tests/support/programs/http_browser.h"

#include "tests/support/programs/http_caller.h"

#include <QHash>

namespace sb::test {

VisitedPage browse(const QByteArray &address, const QByteArray &publicUrl, const QUrl &server)
{
    QHash<QString, QByteArray> cookies;
    QByteArray visited = address;
    for (int step = 0; step < 10; ++step) {
        QByteArray place = visited;
        if (place.startsWith(publicUrl))
            place = server.toString().toLatin1() + place.sliced(publicUrl.size());
        const qsizetype pathStart = place.indexOf('/', place.indexOf("//") + 2);
        // A browser sends a cookie only to the host that has set it.
        QByteArray &cookie = cookies[QUrl::fromEncoded(visited).host()];
        HttpCaller http(QUrl::fromEncoded(place.first(pathStart)));
        const Reply reply = http.send({.path = QString::fromLatin1(place.sliced(pathStart)),
                                       .headers = {{"Cookie", cookie}}});
        if (!reply.header("set-cookie").isEmpty())
            cookie = reply.header("set-cookie").split(';').first();
        if (reply.status < 300 || reply.status > 399)
            return {.address = visited, .text = reply.body};
        visited = reply.header("location");
    }
    qFatal("the browser is sent around in circles: %s", address.constData());
}

} // namespace sb::test
