package io.quorumwatch.web;

import io.vertx.ext.web.Router;

/** {@code /openapi.yaml}: what can be asked here, as it is written beside this class. */
final class OpenApiRoute implements RouteSet {

    static final String RESOURCE = "openapi.yaml";

    @Override
    public void mount(Router router) {
        Answer description = Answer.of(200, "application/yaml; charset=utf-8", Resource.read(RESOURCE));
        RouteSet.read(router, "/openapi.yaml", request -> description.to(request.request()));
    }
}
