#include "server/requests/query/new_secret_warnings.h"

#include "server/inventory/secret_inventory.h"
#include "server/requests/query/request_sentences.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/model/request_warning.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

const QString unseenSecretCode = u"unseen_secret"_s;

api::Warning newSecretWarning(const QString &code, const QString &text)
{
    return {.code = code, .level = model::warningLevel(code), .text = text};
}

template <typename Warned> void appendFolderNote(Warned &warned)
{
    warned.warningTexts[warned.warnings.indexOf(unseenSecretCode)] +=
        u" A folder has the same name, but this change will not affect the secrets in it."_s;
}

} // namespace

void addFolderNote(storage::Transaction &tx, const domain::Caller &caller,
                   api::AccessRequest &request)
{
    if (request.isPatch() && request.warnings.contains(unseenSecretCode) &&
        isVisibleFolder(tx, caller, domain::placeOf(request)))
        appendFolderNote(request);
}

void addNewSecretWarnings(storage::Transaction &tx, const domain::Caller &caller,
                          const PreviewedSecret &secret, api::RequestPreview &preview)
{
    const api::RequestDraft &draft = secret.draft;
    const bool isUnseen = preview.warnings.contains(unseenSecretCode);
    if (draft.type != api::RequestType::Patch || draft.deletesSecret.value_or(false) ||
        (secret.wasSeen && !isUnseen))
        return;
    if (isVisibleFolder(tx, caller, secret.place)) {
        if (!isUnseen)
            api::addWarning(
                preview, newSecretWarning(unseenSecretCode, model::warningText(unseenSecretCode)));
        appendFolderNote(preview);
    }
    const QString createsJson = u"creates_json"_s;
    if (!preview.warnings.contains(createsJson) &&
        domain::wouldCreateJson({.type = draft.type,
                                 .targetProviderType = draft.targetProviderType,
                                 .targetKeys = draft.targetKeys,
                                 .removedKeys = draft.removedKeys}))
        api::addWarning(preview,
                        newSecretWarning(createsJson,
                                         u"If the parameter doesn't exist yet, this creates a JSON "
                                         u"object. For a single value, use the key “value”."_s));
}

} // namespace sb::services
