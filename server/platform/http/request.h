// One validated request, independent of Qt's HTTP server.
#pragma once

#include "server/platform/common/caller.h"
#include "shared/codec/json_reader.h"
#include "shared/core/result.h"

#include <array>
#include <optional>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::http {

struct Route;

enum class Method { Get, Head, Post, Put, Delete, Patch, Options, Other };

inline constexpr std::array<std::pair<QByteArrayView, Method>, 7> methodNames{
    {{"GET", Method::Get},
     {"HEAD", Method::Head},
     {"POST", Method::Post},
     {"PUT", Method::Put},
     {"DELETE", Method::Delete},
     {"PATCH", Method::Patch},
     {"OPTIONS", Method::Options}}};

/// Certificate that the client sent in the TLS handshake.
struct ClientCertificate
{
    /// Signed by a trusted issuer, valid at the time of the handshake, and intended for client use.
    bool isVerified = false;
    /// Common names and DNS alternative names.
    QStringList names = {};
};

struct Request
{
    Method method = Method::Get;
    /// Normalized (duplicate slashes collapsed), percent-encoded, without the query.
    QByteArray path = {};
    /// Set before the pipeline runs. The route table outlives every request.
    const Route *route = nullptr;
    /// Decoded arguments of the path template, by name.
    std::vector<std::pair<QString, QString>> pathArguments = {};
    /// Query parameters, percent-decoded exactly once. Order and duplicates are preserved.
    std::vector<std::pair<QString, QString>> query = {};
    /// Names in lower case, values without surrounding white space.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArray body = {};
    domain::CallContext call = {};
    /// True once this call has been counted toward the rate limit. A parked call runs several times
    /// but counts only once.
    bool isCounted = false;
    /// Added to every response for this request, errors included. Set by the middleware.
    std::vector<std::pair<QByteArray, QByteArray>> responseHeaders = {};
    /// Absent if the server didn't ask for a certificate or the client didn't send one.
    std::optional<ClientCertificate> clientCertificate = {};

    /// Returns the first header of this name (lower case), or nullopt.
    [[nodiscard]] std::optional<QByteArray> header(QByteArrayView lowerCaseName) const;
    /// Returns whether the request has a header that proxies add.
    [[nodiscard]] bool hasProxyHeader() const;
    [[nodiscard]] QString pathText(QStringView name) const;
    /// Returns 400 invalid_id unless the argument is a UUID in the 36-character form.
    [[nodiscard]] core::Result<QUuid> pathUuid(QStringView name) const;
    [[nodiscard]] std::optional<QString> queryText(QStringView name) const;
    /// Parses the body as a strict JSON object. The route's schema is attached to the document, and
    /// is checked when its root is read. Returns 400 invalid_json on failure.
    [[nodiscard]] core::Result<codec::JsonDocument> jsonObject() const;
};

} // namespace sb::http
