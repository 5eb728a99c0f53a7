// Words for access requests.
#pragma once

#include "console/style/colours.h"
#include "console/texts/scope_text.h"
#include "shared/api/access_request.h"

namespace sb::console {

/// Requests that share a row of the inbox, oldest first: similar ones, or members of one set.
struct RequestBatch
{
    std::vector<api::AccessRequest> requests = {};
    /// Number of the requester's requests for that environment that are no routine.
    int different = 0;
};

/// Return what the server says, or a plain substitute if it is too old for that.
[[nodiscard]] api::RequestSummary summaryOf(const api::AccessRequest &request);
[[nodiscard]] int urgencyOf(const api::AccessRequest &request);

using StatusEnum = api::OpenEnum<api::RequestStatus>;

/// Tone and icon of a status. The status label is always shown next to the icon.
[[nodiscard]] Tone toneOfRequestStatus(const StatusEnum &status);
[[nodiscard]] QString iconOfRequestStatus(const StatusEnum &status);
/// Returns the displayed status: `pending`, `approved`, …
[[nodiscard]] QString labelOfRequestStatus(const StatusEnum &status);

struct ShownStatus
{
    QString text = {};
    QString icon = {};
    Tone tone = Tone::Neutral;
};

/// Says more than the status where the user has something to do, e.g. `ready to reveal, 23 h`.
[[nodiscard]] ShownStatus statusOf(const api::AccessRequest &request);
/// Also notices a kept order that the server has left out. That reads a file, so lists do without.
[[nodiscard]] ShownStatus checkedStatusOf(const api::AccessRequest &request);
/// Returns e.g. `1 of 2`.
[[nodiscard]] QString voteCountText(const api::AccessRequest &request);
/// Returns the name of the request's project, or its id without `projectName`.
[[nodiscard]] QString projectText(const api::AccessRequest &request, const NameOf &projectName);
/// True while an agent is asked for the keys.
[[nodiscard]] bool awaitsKeys(const api::AccessRequest &request);
/// Returns one line with what came before the request. Empty if the server tells nothing.
[[nodiscard]] QString historyText(const api::AccessRequest &request);
/// Returns the address of the request's page, or a link to the console if there is no page.
[[nodiscard]] QString linkTo(const api::AccessRequest &request);
/// Returns where the secret is stored, e.g. `vault · eu-1 · secret`.
[[nodiscard]] QString storeText(const api::AccessRequest &request);
/// Returns the secret and its store, e.g. `shop/database (vault · eu-1 · secret)`.
[[nodiscard]] QString locationText(const api::AccessRequest &request);
/// Names what a read without keys covers: `all keys`, or `the value` of a parameter.
[[nodiscard]] QString allKeysText(const api::AccessRequest &request);
/// Returns what the request asks for, e.g. `Write 2 keys` or `Read all keys`.
[[nodiscard]] QString actionText(const api::AccessRequest &request);
/// Returns e.g. `PASSWORD, USER`, or `all keys`.
[[nodiscard]] QString keysText(const api::AccessRequest &request);
/// Returns the versions of the secret around a change, e.g. `3 → 4`. Empty if the store has none
/// that people can read.
[[nodiscard]] QString versionText(const api::AccessRequest &request);
/// Returns e.g. `random, 32 characters`, and names the alphabet only if it isn't the default.
[[nodiscard]] QString randomValueText(const api::AccessRequest &request, const QString &key);
/// True if a reason or comment is long enough to push keys and warnings out of view.
[[nodiscard]] bool isLongQuote(const QString &text);
/// Returns the text itself, or only its beginning if it is long.
[[nodiscard]] QString excerptOf(const QString &text);
/// True if an agent may have written the values, so that a person must look into the store.
[[nodiscard]] bool isOutcomeUnknown(const api::AccessRequest &request);
/// Return the person's name and e-mail address, or the id without them.
[[nodiscard]] QString requesterText(const api::AccessRequest &request);
[[nodiscard]] QString approverText(const api::Approval &vote);
[[nodiscard]] QString authorText(const api::Comment &comment);
/// Returns only the name, or the address if the name could pass for one.
[[nodiscard]] QString requesterNameText(const api::AccessRequest &request);

} // namespace sb::console
