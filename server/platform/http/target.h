// Request target, percent-decoded exactly once.
#pragma once

#include "shared/core/result.h"

#include <utility>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::http {

struct Target
{
    /// Duplicate slashes collapsed, still percent-encoded.
    QByteArray path = {};
    /// Decoded path segments. A trailing slash adds an empty last one.
    std::vector<QString> segments = {};
    std::vector<std::pair<QString, QString>> query = {};
    /// The question mark and the text after it, as sent.
    QByteArray rawQuery = {};
    bool hadDoubleSlashes = false;
    /// Control characters in query values were replaced with spaces. Such a target may only be
    /// passed to routes that accept any query.
    bool hadControls = false;
};

/// Returns BadRequest for invalid escapes, invalid UTF-8, and control characters in the path or in
/// query parameter names. An escaped slash stays inside its segment.
[[nodiscard]] core::Result<Target> parseTarget(const QByteArray &originForm);

} // namespace sb::http
