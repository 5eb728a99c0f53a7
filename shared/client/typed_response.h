// The methods of typed clients, such as RequestApi, and the values that they return.
#pragma once

#include "shared/client/broker_client.h"
#include "shared/client/call_slot.h"

#include <utility>
#include <vector>

namespace sb::client {

template <typename T> struct Page
{
    std::vector<T> items = {};
    /// Empty on the last page.
    QString nextCursor = {};
    /// Describes what a search couldn't cover. Empty if the results are complete.
    QString note = {};
};

/// An empty cursor selects the first page.
struct PageRequest
{
    int limit = 100;
    QString cursor = {};
};

/// An object with its ETag. If an edit sends the tag back and the object has changed in the
/// meantime, the server rejects the edit with 412.
template <typename T> struct Versioned
{
    T value = {};
    QByteArray entityTag = {};
};

/// Text of an IdempotencyKey. It identifies one user action: every attempt at it sends the same
/// key.
using KeyText = QString;
/// An ETag from a Versioned value. An edit with an empty tag overwrites other users' changes.
using EntityTag = QByteArray;

/// A method of a typed client. Call it with the `Given` arguments, followed by the context and the
/// callback, as in BrokerClient. The constructor is defined in typed_method.h.
template <typename Response, typename... Given> class Method
{
public:
    /// `callOf` builds the ApiCall from the arguments. `broker` must outlive this object. The
    /// optional `read` function converts a response that has no field list in shared/api.
    template <typename CallOf, typename... Read>
    Method(const BrokerClient &broker, CallOf callOf, Read... read);

    void operator()(const Given &...given, QObject *context,
                    ResponseCallback<Response> callback) const
    {
        m_send(given..., context, std::move(callback));
    }

    /// Runs the call in `slot`, cancelling any call that is already running there.
    void operator()(const Given &...given, CallSlot &slot,
                    ResponseCallback<Response> callback) const
    {
        QObject *context = slot.start();
        m_send(given..., context, slot.ending(std::move(callback)));
    }

private:
    std::function<void(const Given &..., QObject *, ResponseCallback<Response>)> m_send;
};

} // namespace sb::client
