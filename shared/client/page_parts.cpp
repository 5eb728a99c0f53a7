#include "shared/client/page_parts.h"

#include "shared/client/expected_response.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/pages.h"
#include "shared/contract/routes.h"

#include <limits>

#include <QJsonArray>
#include <QJsonObject>
#include <QUrlQuery>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

struct PartialPage
{
    ApiChannel channel;
    ApiCall call = {};
    QObject *context = nullptr;
    HttpCallback callback = {};
    /// The first part's body, if the list is an object with `items`. Only that part has a report's
    /// summary and warnings.
    std::optional<QJsonObject> envelope = {};
    QJsonArray rows = {};
    int remaining = std::numeric_limits<int>::max();
};

/// Returns 0 if the page is complete.
int remainingLimitOf(const HttpResponse &response)
{
    static const QByteArray name = QByteArray(contract::remainingLimitHeader).toLower();
    return std::max(response.header(name).value_or(QByteArray()).toInt(), 0);
}

/// Returns false if the body is not a list.
bool addRows(PartialPage &page, const HttpResponse &part)
{
    const auto document = codec::JsonDocument::parse(part.text(), maxValuesIn(part));
    const QJsonValue body = document ? document->root().toQJson() : QJsonValue();
    const QJsonValue rows = body.isObject() ? body[u"items"] : body;
    if (body.isObject() && !page.envelope)
        page.envelope = body.toObject();
    for (const QJsonValue &row : rows.toArray())
        page.rows.append(row);
    return rows.isArray();
}

core::SecretBytes bodyOf(PartialPage &page)
{
    if (page.envelope)
        page.envelope->insert(u"items"_s, page.rows);
    codec::JsonWriter json;
    json.json(page.envelope ? QJsonValue(*page.envelope) : QJsonValue(page.rows));
    const QByteArray text = json.take();
    return core::SecretBytes::copyOf({text.constData(), static_cast<std::size_t>(text.size())});
}

QString nextPartPath(const QString &path, const QString &cursor, int limit)
{
    namespace names = contract::query_names;
    QStringList query = path.section(u'?', 1).split(u'&', Qt::SkipEmptyParts);
    query.removeIf([](const QString &parameter) {
        const QString name = parameter.section(u'=', 0, 0);
        return name == names::limit || name == names::cursor || name == names::offset;
    });
    query.append(names::limit + u'=' + QString::number(limit));
    query.append(names::cursor + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(cursor)));
    return path.section(u'?', 0, 0) + u'?' + query.join(u'&');
}

void receivePart(const std::shared_ptr<PartialPage> &page, ApiResult<HttpResponse> part)
{
    if (!part)
        return page->callback(std::move(part));
    const int remaining = remainingLimitOf(*part);
    const QString cursor = nextCursorOf(*part);
    // Each part must bring us closer to the end, so that a faulty server can't cause a loop.
    if (!addRows(*page, *part) ||
        (remaining > 0 && (remaining >= page->remaining || cursor.isEmpty())))
        return page->callback(apiFailure(ApiError::malformed(
            u"The server's response is not a valid part of a list."_s, part->status)));
    if (remaining == 0) {
        part->body = bodyOf(*page);
        return page->callback(std::move(part));
    }
    page->remaining = remaining;
    page->call.path = nextPartPath(page->call.path, cursor, remaining);
    page->channel.call(page->call, page->context, [page](ApiResult<HttpResponse> next) {
        receivePart(page, std::move(next));
    });
}

} // namespace

HttpCallback joiningPageParts(const ApiChannel &channel, const ApiCall &call, QObject *context,
                              HttpCallback callback)
{
    if (call.method != "GET")
        return callback;
    return
        [channel, call, context, callback = std::move(callback)](ApiResult<HttpResponse> response) {
            if (!response || remainingLimitOf(*response) == 0)
                return callback(std::move(response));
            PartialPage page{
                .channel = channel, .call = call, .context = context, .callback = callback};
            receivePart(std::make_shared<PartialPage>(std::move(page)), std::move(response));
        };
}

QString nextCursorOf(const HttpResponse &response)
{
    const QString link = QString::fromLatin1(response.header("link").value_or(QByteArray()));
    const qsizetype end = link.indexOf(u'>');
    if (!link.startsWith(u'<') || end < 0 || !link.contains("rel=\"next\""_L1))
        return {};
    return QUrlQuery(QUrl(link.sliced(1, end - 1))).queryItemValue(u"cursor"_s);
}

} // namespace sb::client
