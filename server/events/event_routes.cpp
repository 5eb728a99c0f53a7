// Live event stream (docs/events.md).
#include "server/events/event_listener.h"
#include "server/events/routes.h"
#include "server/platform/common/concurrency_limit.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"
#include "shared/core/clock.h"

#include <chrono>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::TimeFormat;

namespace {

constexpr int retryAfterSeconds = 10;

/// The stream must never be silent for more than 15 s. This interval leaves room for a wake-up that
/// is 2 s late.
constexpr std::chrono::seconds heartbeat{12};

QByteArray dataOf(const services::FeedEvent &event, const std::optional<QUuid> &secretId)
{
    JsonWriter json;
    json.beginObject()
        .field(u"id", domain::toText(event.position))
        .field(u"type", event.audit.action)
        .field(u"resource", event.audit.resource)
        .field(u"at", event.audit.occurredAt, TimeFormat::Tn)
        .field(u"actor", event.audit.actor)
        .fieldIfPresent(u"actor_display", event.audit.actorDisplay)
        .field(u"status", event.audit.status.text());
    if (event.accessRequest)
        json.field(u"request_id", *event.accessRequest);
    if (event.audience)
        json.field(u"requester_id", event.audience->requesterId)
            .field(u"effective_ref", event.effectiveRef);
    if (event.setId)
        json.field(u"set_id", *event.setId);
    if (secretId)
        json.field(u"secret_id", *secretId);
    json.field(u"data", event.audit.metadata).endObject();
    return json.take();
}

/// The JSON contains no line breaks, so it fits one `data` line.
QByteArray framed(const QString &id, const QString &type, const QByteArray &data)
{
    return "id: " + id.toLatin1() + "\nevent: " + type.toUtf8() + "\ndata: " + data + "\n\n";
}

/// Returns a bare `id` line. Without `data` it isn't an event, but a client that reconnects resumes
/// at this position.
QByteArray positionLine(domain::EventPosition position)
{
    return "id: " + domain::toText(position).toLatin1() + "\n\n";
}

/// Events as `text/event-stream` (docs/events.md).
class EventStream final : public http::StreamSource
{
public:
    /// `place` is released when the stream ends for any reason. Set `mustReset` if the server can't
    /// resume at the position that the client requested.
    EventStream(services::EventListener listener, services::Slot place, bool mustReset);

    [[nodiscard]] http::Piece next() override;

private:
    [[nodiscard]] QByteArray opening() const;

    services::EventListener m_listener;
    services::Slot m_place;
    bool m_mustReset;
    bool m_isOpen = false;
    std::chrono::steady_clock::time_point m_lastSentAt;
};

EventStream::EventStream(services::EventListener listener, services::Slot place, bool mustReset)
    : m_listener(std::move(listener)), m_place(std::move(place)), m_mustReset(mustReset)
{}

QByteArray EventStream::opening() const
{
    const QString id = domain::toText(m_listener.position());
    QByteArray bytes = "retry: 2000\n";
    if (!m_mustReset)
        return bytes + positionLine(m_listener.position());
    JsonWriter json;
    json.beginObject()
        .field(u"id", id)
        .field(u"type", u"reset"_s)
        .field(u"resource", u"events"_s)
        .field(u"at", core::SystemClock().now(), TimeFormat::Tn)
        .key(u"data")
        .beginObject()
        .endObject()
        .endObject();
    return bytes + framed(id, u"reset"_s, json.take());
}

http::Piece EventStream::next()
{
    const auto now = std::chrono::steady_clock::now();
    if (!m_isOpen) {
        m_isOpen = true;
        m_lastSentAt = now;
        return {.bytes = opening()};
    }
    const auto events = m_listener.listNew();
    // The caller is no longer allowed to listen, so end the stream. The client learns the reason
    // from the HTTP status when it reconnects.
    if (!events)
        return {.isLast = true};
    http::Piece piece;
    for (const services::SharedEvent &event : *events)
        piece.bytes += framed(domain::toText(event->position), event->audit.action,
                              dataOf(*event, m_listener.visibleSecretId(*event)));
    const auto silence = now - m_lastSentAt;
    if (piece.bytes.isEmpty() && silence >= heartbeat)
        piece.bytes = ": heartbeat\n" + positionLine(m_listener.position());
    if (!piece.bytes.isEmpty())
        m_lastSentAt = now;
    else if (!m_listener.isBehind())
        piece.timeout = std::chrono::ceil<std::chrono::milliseconds>(heartbeat - silence);
    return piece;
}

} // namespace

void addEventRoutes(Routes &routes, const services::ListenerParts &parts,
                    const services::ConcurrencyLimit &places)
{
    routes.get(paths::events, [&](const Request &request) {
        services::Slot place = places.take(request.call.actor.id);
        if (!place)
            throw http::Refusal(
                core::Error{.code = core::ErrorCode::RateLimited,
                            .message = u"Too many event streams are open. The limit is %1 per user "
                                       u"and %2 per server."_s.arg(places.each())
                                           .arg(places.overall()),
                            .retryAfterSeconds = retryAfterSeconds});
        const QByteArray lastId = request.header("last-event-id").value_or(QByteArray());
        auto after = domain::eventPositionFromText(QString::fromLatin1(lastId));
        if (after && !parts.feed.canResume(*after))
            after.reset();
        services::EventListener listener(parts, request.call.actor, after);
        Response response{.contentType = "text/event-stream"};
        // Keeps nginx from buffering the stream.
        response.headers.emplace_back("X-Accel-Buffering", "no");
        response.stream = {.source = std::make_shared<EventStream>(
                               std::move(listener), std::move(place), !lastId.isEmpty() && !after),
                           .isEndless = true};
        return response;
    });
}

} // namespace sb::handlers
