package io.membership.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

import static org.assertj.core.api.Assertions.assertThat;

/** The BOM is complete. */
@Tag("checks")
class BomTests {

	private static final Path ROOT = Path.of("../../..");

	@Test
	void theBomManagesEveryJarThatIsDeployed() throws Exception {
		Set<String> deployed = new TreeSet<>();
		for (String module : read(ROOT, "/project/modules/module")) {
			Path folder = ROOT.resolve(module);
			boolean isJar = read(folder, "/project/packaging").isEmpty();
			if (isJar && read(folder, "/project/properties/maven.deploy.skip").isEmpty()) {
				deployed.addAll(read(folder, "/project/artifactId"));
			}
		}
		assertThat(new TreeSet<>(read(ROOT.resolve("src/modules/bom"),
				"/project/dependencyManagement/dependencies/dependency/artifactId")))
			.isNotEmpty()
			.isEqualTo(deployed);
	}

	private static List<String> read(Path module, String path) throws Exception {
		Document pom = DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(module.resolve("pom.xml").toFile());
		NodeList nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
		return IntStream.range(0, nodes.getLength()).mapToObj((i) -> nodes.item(i).getTextContent()).toList();
	}

}
