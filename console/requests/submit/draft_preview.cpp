#include "console/requests/submit/draft_preview.h"

#include "console/requests/fields/key_card.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <tuple>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds previewPause(300);

auto placeIn(const api::RequestDraft &draft)
{
    return std::tie(draft.targetSecretRef, draft.targetProviderType, draft.targetProviderConfig,
                    draft.clusterName, draft.unnamedStore);
}

} // namespace

std::vector<api::SecretKey> knownKeysOf(const api::RequestPreview &preview,
                                        const std::vector<api::SecretKey> &dated)
{
    if (preview.secretKeys.isEmpty() && !preview.keyChanges.knownAt)
        return dated;
    std::vector<api::SecretKey> keys;
    for (const QString &name : preview.secretKeys) {
        const auto found = std::ranges::find(dated, name, &api::SecretKey::name);
        keys.push_back(found == dated.end() ? api::SecretKey{.name = name} : *found);
    }
    return keys;
}

QString summaryOfDraft(const api::RequestDraft &draft, const std::vector<api::SecretKey> &known)
{
    const auto keys = [](qsizetype count) {
        return counted(static_cast<int>(count), tr("key"), tr("keys"));
    };
    if (api::factsOf(draft.targetProviderType).createsDatabaseUsers)
        return tr("Creates a temporary database user.");
    if (draft.type == api::RequestType::Read)
        return draft.targetKeys.isEmpty() ? tr("Reads all keys.")
                                          : tr("Reads %1.").arg(keys(draft.targetKeys.size()));
    if (api::isWholeValue(draft.targetProviderConfig))
        return tr("Replaces the entire secret.");
    if (draft.targetKeys.isEmpty())
        return {};
    const qsizetype removed = draft.removedKeys.size();
    const qsizetype replaced = std::ranges::count_if(known, [&](const api::SecretKey &key) {
        return draft.targetKeys.contains(key.name) && !draft.removedKeys.contains(key.name);
    });
    QStringList phrases;
    for (const auto &[phrase, count] : {std::pair(tr("replaces %1"), replaced),
                                        std::pair(known.empty() ? tr("sets %1") : tr("adds %1"),
                                                  draft.targetKeys.size() - replaced - removed),
                                        std::pair(tr("removes %1"), removed)}) {
        if (count > 0)
            phrases.append(phrase.arg(keys(count)));
    }
    const QString text = core::enumeration(phrases);
    return text.left(1).toUpper() + text.mid(1) + u'.';
}

QString keyCheckOf(const api::RequestPreview &preview)
{
    const api::KeyChanges &changes = preview.keyChanges;
    const QString text = api::withLocalTimes(changes.summaryText);
    // The summary only contains a timestamp if the server's list of keys is old. So if converting
    // to local times changed nothing, the list is fresh.
    const bool isFresh = text == changes.summaryText;
    const bool isOneValue = preview.secretForm == "text"_L1 || preview.secretForm == "binary"_L1;
    const bool areListed = changes.otherKeyCount &&
                           std::cmp_less_equal(preview.secretKeys.size(), KeyCard::maxKnownRows);
    return areListed && isFresh && !isOneValue ? QString() : text;
}

bool impliesPlainValue(const QString &providerType, const api::RequestPreview &preview)
{
    return api::factsOf(providerType).impliesValueKey && preview.secretForm != "keys"_L1 &&
           !preview.warnings.contains("malformed_json"_L1);
}

void showPreviewWarnings(Banner &note, const api::RequestPreview &preview)
{
    const QStringList lines = previewWarnings(preview);
    if (lines.isEmpty())
        return note.hide();
    note.showMessage(toneOfWarnings(preview), lines.join(u'\n'));
}

void showPlainKeys(Banner &note, const api::RequestPreview &preview)
{
    if (preview.plainText.isEmpty())
        return note.hide();
    note.showMessage(Tone::Info, oneLine(preview.plainText));
}

DraftPreview::DraftPreview(Session &session, RequestSender &sender)
    : m_session(session), m_sender(sender)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &DraftPreview::fetch);
}

void DraftPreview::follow(api::PlacedDraft draft)
{
    const api::PlacedDraft before = std::exchange(m_draft, std::move(draft));
    if (before == m_draft)
        return;
    m_call.cancel();
    if (placeIn(before) != placeIn(m_draft))
        take({});
    else if (before.type != m_draft.type)
        take({.secretKeys = m_latest.secretKeys});
    m_pause.start(previewPause);
}

void DraftPreview::fetch()
{
    if (m_draft.targetSecretRef.isEmpty() || !m_session.isSignedIn() || m_isStopped ||
        !m_session.may(model::permissions::secretList))
        return;
    QObject *context = m_call.start();
    m_sender.preview(
        m_draft, context,
        m_call.ending<api::RequestPreview>(
            [this](const client::ApiResult<api::RequestPreview> &response) {
                // Ignore errors. The form works without a preview, and any problem with the request
                // is reported on submission.
                take(response ? *response : api::RequestPreview{.secretKeys = m_latest.secretKeys});
                if (response && response->keyChanges.isRefreshing)
                    m_pause.start(keysPause);
            }));
}

void DraftPreview::take(api::RequestPreview preview)
{
    m_latest = std::move(preview);
    Q_EMIT changed();
}

} // namespace sb::console

#include "moc_draft_preview.cpp"
