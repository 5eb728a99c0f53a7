// Display texts for access requests.
#pragma once

#include "console/style/colours.h"
#include "console/texts/scope_text.h"
#include "shared/api/access_request.h"

namespace sb::console {

/// Requests that share a row of the inbox, oldest first. For a set, there is only
/// its entry in the list, whose summary describes the whole set.
struct RequestBatch
{
    std::vector<api::AccessRequest> requests = {};
    /// The number of the requester's non-routine requests for this environment, which are listed
    /// separately.
    int different = 0;
};

/// Returns the server's summary, or a simple fallback for a response without one.
[[nodiscard]] api::RequestSummary summaryOf(const api::AccessRequest &request);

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

/// Returns the status to display. It adds detail if the user has something to do, e.g. `ready to
/// reveal, 23 h`.
[[nodiscard]] ShownStatus statusOf(const api::AccessRequest &request);
/// Like statusOf(), but also detects when this machine signed an order that the server's response
/// omits. This reads a file, so lists don't use it.
[[nodiscard]] ShownStatus checkedStatusOf(const api::AccessRequest &request);
/// Returns e.g. `1 of 2`.
[[nodiscard]] QString voteCountText(const api::AccessRequest &request);
/// Returns the name of the request's project, or its id without `projectName`.
[[nodiscard]] QString projectText(const api::AccessRequest &request, const NameOf &projectName);
/// True while an agent is still looking up the secret's keys.
[[nodiscard]] bool awaitsKeys(const api::AccessRequest &request);
/// Returns the address of the request's page, or a link to the console if there is no page.
[[nodiscard]] QString linkTo(const api::AccessRequest &request);
/// Returns where the secret is stored, e.g. `vault · eu-1 · secret`.
[[nodiscard]] QString storeText(const api::AccessRequest &request);
/// Returns what a read covers if it names no keys: `all keys`, or `the value` if the store can
/// treat a secret's whole content as one value.
[[nodiscard]] QString allKeysText(const api::AccessRequest &request);
/// Returns what the request asks for, e.g. `Change 2 keys` or `Read all keys`.
[[nodiscard]] QString actionText(const api::AccessRequest &request);
/// Returns e.g. `PASSWORD, USER`, or `all keys`.
[[nodiscard]] QString keysText(const api::AccessRequest &request);
/// Returns the secret's versions before and after a change, e.g. `3 → 4`. Empty if the store's
/// versions aren't human-readable.
[[nodiscard]] QString versionText(const api::AccessRequest &request);
/// Returns e.g. `random, 32 characters`, and names the alphabet only if it isn't the default.
[[nodiscard]] QString randomValueText(const api::AccessRequest &request, const QString &key);
/// True if a reason or comment is long enough to push keys and warnings out of view.
[[nodiscard]] bool isLongQuote(const QString &text);
/// Returns the text itself, or only its beginning if it is long.
[[nodiscard]] QString excerptOf(const QString &text);
/// True for an executed change that can't be undone because its store keeps no earlier versions.
[[nodiscard]] bool lacksUndo(const api::AccessRequest &request);
/// True if it's unknown whether an agent wrote the values, so that someone must check the store.
[[nodiscard]] bool isOutcomeUnknown(const api::AccessRequest &request);
/// These return the person's name and email address, or their ID if both are missing.
[[nodiscard]] QString requesterText(const api::AccessRequest &request);
[[nodiscard]] QString approverText(const api::Approval &vote);
[[nodiscard]] QString authorText(const api::Comment &comment);
/// Returns only the name, or the email address if the name could be mistaken for one.
[[nodiscard]] QString requesterNameText(const api::AccessRequest &request);
/// Returns e.g. `change 10 secrets`.
[[nodiscard]] QString actionOfBatch(const std::vector<api::AccessRequest> &requests);
/// Returns e.g. `shop/staging`.
[[nodiscard]] QString environmentOf(const api::AccessRequest &request, const NameOf &projectName);
/// Returns the requests' distinct reasons.
[[nodiscard]] QStringList reasonsOf(const std::vector<api::AccessRequest> &requests);
/// Lists the first few paths, followed by a count of the rest.
[[nodiscard]] QString someSecretsText(const QStringList &paths);

} // namespace sb::console
