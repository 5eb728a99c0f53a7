// Keeps the new values of plain keys, and shows them next to the current ones. Nothing here runs a
// query unless some workflow lists a key.
#pragma once

#include "server/inventory/plain_settings.h"
#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"

#include <span>

namespace sb::services {

struct Submission;

class PlainChanges
{
public:
    PlainChanges(const PlainSettings &settings, const FingerprintKey &key)
        : m_settings(settings), m_key(key)
    {}

    /// Adds a plain copy to the wraps of the change's plain keys. For a correction, call this
    /// before the corrected request is withdrawn, which deletes the copies of the kept values.
    void addCopies(storage::Transaction &tx, const Submission &submission,
                   const domain::AccessRequest &change, std::span<domain::SecretWrap> wraps) const;

    /// Returns whether all new values cite the same secret as their original, and that secret
    /// currently shows each of them to the caller, with the same type.
    [[nodiscard]] bool copiesCurrentValues(storage::Transaction &tx, const domain::Caller &caller,
                                           const Submission &submission) const;

    /// Removes the keys from `plainKeys` whose values cite a revealed value of a hidden key as
    /// their original. They then stay hidden in the request, and its approvers are warned.
    void keepCopiedValuesHidden(storage::Transaction &tx, const Submission &submission,
                                domain::AccessRequest &change) const;

    /// Warns about the open changes that would make a hidden value visible. The requests must have
    /// their other warnings.
    void addWarnings(storage::Transaction &tx,
                     std::span<domain::AccessRequest *const> requests) const;
    /// Like `addWarnings`, but also adds the values that the caller may see. Never use it for a
    /// response that is stored for replay.
    void addValues(storage::Transaction &tx, const domain::Caller &caller,
                   std::span<domain::AccessRequest *const> requests) const;

    /// Returns the text of the warning that an undo of this change would get, if any.
    [[nodiscard]] QString exposureTextOfUndo(storage::Transaction &tx,
                                             const domain::AccessRequest &change) const;

private:
    using NewValues = QHash<QString, api::PlainValue>;

    /// Adds the warnings, and returns what's known about the secrets of the open changes.
    QHash<QUuid, domain::CurrentValues>
    loadAndWarn(storage::Transaction &tx, std::span<domain::AccessRequest *const> requests) const;
    /// Returns the plain copies by request ID.
    [[nodiscard]] QHash<QUuid, NewValues> openCopies(storage::Transaction &tx,
                                                     const QList<QUuid> &requestIds) const;
    [[nodiscard]] QByteArray digestOf(const domain::PlainRows &rows) const;

    const PlainSettings &m_settings;
    const FingerprintKey &m_key;
};

} // namespace sb::services
