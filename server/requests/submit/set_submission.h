// Submits a whole set in one transaction, or checks its members without submitting them. A member
// with `undoesId` is an undo, and only has the other fields that RequestUndo::submit reads.
#pragma once

#include "server/requests/submit/request_undo.h"

namespace sb::services {

struct MemberCheck
{
    std::optional<api::RequestPreview> preview = {};
    std::optional<api::UndoPreview> undoPreview = {};
    /// Why the member would be refused, with pointers into its own body.
    std::optional<core::Error> refusal = {};
    /// The plain keys of a change that would be accepted. Only set without a preview.
    QStringList plainKeys = {};
};

class SetSubmission
{
public:
    SetSubmission(const UnitOfWork &unitOfWork, const RequestSubmission &submission,
                  const RequestUndo &undo)
        : m_unitOfWork(unitOfWork), m_submission(submission), m_undo(undo)
    {}

    /// Stores all members or none, and returns them in the same order. The set gets the ID of the
    /// first. Returns the errors of RequestSubmission::submit, RequestUndo::submit and
    /// domain::checkMayJoin, with pointers that start with `/requests/INDEX`. PreconditionFailed
    /// lists the value problems of all members.
    [[nodiscard]] core::Result<std::vector<domain::AccessRequest>>
    submit(const domain::CallContext &call, std::vector<Submission> members) const;

    /// Returns a result for each member. Empty values stand in for ones that aren't known yet.
    [[nodiscard]] core::Result<std::vector<MemberCheck>>
    check(const domain::CallContext &call, std::vector<Submission> members) const;

private:
    struct Staged;

    /// Rejects a correction, and fills in the rest of an undo.
    [[nodiscard]] core::Result<void> complete(const domain::CallContext &call,
                                              Submission &member) const;
    /// Checks the members as far as possible without a transaction, then encrypts their values.
    [[nodiscard]] core::Result<std::vector<Staged>> stage(const domain::CallContext &call,
                                                          std::vector<Submission> members) const;
    /// Where each secret holds a single value, a certificate and its key are separate members.
    void compareKeyWithCertificate(std::vector<Staged> &members) const;
    /// Finds each member's place, and returns the requests to store.
    [[nodiscard]] core::Result<std::vector<domain::AccessRequest>>
    prepare(storage::Transaction &tx, const domain::CallContext &call,
            std::vector<Staged> &members) const;
    [[nodiscard]] core::Result<void> checkValues(const std::vector<Staged> &members) const;
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    store(storage::Transaction &tx, const domain::Caller &caller,
          const std::vector<Staged> &members,
          const std::vector<domain::AccessRequest> &requests) const;
    /// Adds the member to `accepted` if it could join them, even if its values have problems.
    [[nodiscard]] core::Result<void>
    checkMember(const domain::CallContext &call, Submission &member,
                std::vector<domain::AccessRequest> &accepted) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
    const RequestUndo &m_undo;
};

} // namespace sb::services
