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
    /// Says what a search could not cover. Empty if it is complete.
    QString note = {};
};

/// An empty cursor selects the first page.
struct PageRequest
{
    int limit = 100;
    QString cursor = {};
};

/// An object with its ETag. If an edit sends the tag back, the server rejects the edit with 412
/// when the object has changed since.
template <typename T> struct Versioned
{
    T value = {};
    QByteArray entityTag = {};
};

/// Text of an IdempotencyKey. It identifies one user action: every attempt at it sends the same
/// key.
using KeyText = QString;
/// Comes from a Versioned value. An empty tag overwrites the changes of other users.
using EntityTag = QByteArray;

/// A method of a typed client. Its call has the arguments `Given`, then the context and the
/// callback, as in BrokerClient. typed_method.h has the constructors.
template <typename Response, typename... Given> class Method
{
public:
    /// `callOf` returns the call for the arguments. `broker` must outlive the object. `read` is a
    /// function that converts a response for which shared/api has no field list.
    template <typename CallOf, typename... Read>
    Method(const BrokerClient &broker, CallOf callOf, Read... read);

    void operator()(const Given &...given, QObject *context,
                    ResponseCallback<Response> callback) const
    {
        m_send(given..., context, std::move(callback));
    }

    /// Cancels the call that runs in the slot.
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
